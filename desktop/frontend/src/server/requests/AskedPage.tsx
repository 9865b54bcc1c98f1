// An office's side: what the province has sent, with the replies, and this officer's requests for help.
import { useState } from 'react'
import { useApi, useRights } from '../../base/api/queries'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { Link, paths } from '../../base/ui/router'
import noteCss from '../../base/ui/note.module.css'
import { useWords } from '../../base/i18n'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { OwnHelp } from './AskHelp'
import css from './asks.module.css'
import { Due, Replies, Said } from './parts'
import { useOfficeAsks } from './queries'
import { isForPeople } from './words'
import { Write } from './Write'
import { type Ask, asksCalls } from './calls'
import { asksTexts } from './texts'

export function AskedPage() {
  const { t } = useWords(asksTexts)
  const { data, error } = useOfficeAsks()
  return (
    <Page title={t('asks.titleOffice')} width="narrow">
      {error !== null && <ProblemNote error={error} />}
      {data?.asks.length === 0 && <p>{t('asks.noneOffice')}</p>}
      {data?.asks.map((ask) => (
        <Asked key={ask.id} ask={ask} />
      ))}
      {data !== undefined && data.helps.length > 0 && (
        <Card title={t('asks.help.title')}>
          {data.helps.map((help) => (
            <OwnHelp key={help.id} help={help} />
          ))}
        </Card>
      )}
    </Page>
  )
}

function Asked({ ask }: { ask: Ask }) {
  const { t } = useWords(asksTexts)
  const { may } = useRights()
  const office = ask.offices?.[0]
  return (
    <Card title={t(`asks.from.${ask.kind}`)} aside={<Due ask={ask} />} data-ask={ask.kind}>
      <Said text={ask.text} by={ask.by} at={ask.at_ms} />
      <div className={css.replies}>
        <Replies office={office} />
      </div>
      {isForPeople(ask.kind) && !ask.withdrawn && <Reply ask={ask} />}
      {ask.open &&
        office?.state === 'failed' &&
        (may('manage') ? <Link to={paths.setting('backup')}>{t('asks.backUp')}</Link> : <p>{t('asks.tellAdmin')}</p>)}
    </Card>
  )
}

function Reply({ ask }: { ask: Ask }) {
  const { t } = useWords(asksTexts)
  const api = useApi(asksCalls)
  const notice = useNotice()
  const [text, setText, draft] = useKeptText({ name: `reply.${ask.id}`, title: t('asks.reply') })
  const [adding, setAdding] = useState(false)
  // What is being typed stays when a colleague replies first.
  if (!ask.open && !adding && text === '')
    return (
      <p>
        <button type="button" className={noteCss.inNote} onClick={() => setAdding(true)}>
          {t('asks.add')}
        </button>
      </p>
    )
  const typed = text.trim() !== ''
  const onlyRead = ask.kind === 'message' && ask.open && !typed
  const send = async (key: string) => {
    await api.replyToProvince(ask.id, text, key)
    setAdding(false)
    notice(t('asks.queued'))
  }
  return (
    <Write
      label={t('asks.reply')}
      button={t(onlyRead ? 'asks.read' : 'asks.sendReply')}
      ready={typed || onlyRead}
      text={text}
      onText={setText}
      draft={draft}
      send={send}
    />
  )
}
