// "Nhờ giúp": in the menu of every page of an office, and on F1 even in the middle of a form.
import { useHotkeys } from '@mantine/hooks'
import { useState } from 'react'
import { useApi, useNode } from '../../base/api/queries'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { isQuiet } from '../../base/ui/shortcuts'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Dialog } from '../../base/ui/Dialog'
import { Note } from '../../base/ui/Note'
import css from './asks.module.css'
import { MachineFacts } from './MachineFacts'
import { Said } from './parts'
import { useOfficeAsks } from './queries'
import { Write } from './Write'
import { type HelpRequest, asksCalls } from './calls'
import { asksTexts } from './texts'

/** The page's address without a record's id: which citizen was open is none of the helper's business. */
const whereabouts = () => location.pathname.replace(/[^/]{20,}/g, '…').slice(0, 100)

export function AskHelp() {
  const { t } = useWords(asksTexts)
  const alone = useNode().data?.province === ''
  const helps = useOfficeAsks().data?.helps ?? []
  const [opened, setOpened] = useState(false)
  useHotkeys([['F1', () => setOpened(opened || !isQuiet())]], [])
  return (
    <>
      <button type="button" title="F1" aria-keyshortcuts="F1" onClick={() => setOpened(true)}>
        {t('asks.help.title')}
      </button>
      <Dialog size="lg" opened={opened} onClose={() => setOpened(false)} title={t('asks.help.title')}>
        {alone && <Note tone="wait">{t('asks.help.alone')}</Note>}
        <Question />
        <div aria-live="polite">
          {helps.map((help) => (
            <OwnHelp key={help.id} help={help} />
          ))}
        </div>
      </Dialog>
    </>
  )
}

function Question() {
  const { t } = useWords(asksTexts)
  const api = useApi(asksCalls)
  const [text, setText, draft] = useKeptText({ name: 'help', title: t('asks.help.title') })
  return (
    <Write
      label={t('asks.help.what')}
      hint={t('asks.help.hint')}
      button={t('asks.help.send')}
      text={text}
      onText={setText}
      draft={draft}
      send={(key) => api.askHelp(text, whereabouts(), key)}
    />
  )
}

export function OwnHelp({ help }: { help: HelpRequest }) {
  const { t } = useWords(asksTexts)
  return (
    <article className={css.item}>
      <div className={css.head}>
        <Said text={help.text} by={help.by} at={help.at_ms} />
        {help.answer === '' && (
          <Chip tone="wait">{t(help.state === 'saved' ? 'asks.help.state.saved' : 'asks.help.state.asked')}</Chip>
        )}
      </div>
      {help.machine !== undefined && <MachineFacts machine={help.machine} />}
      {help.answer !== '' && (
        <Note tone="plain">
          <Said text={help.answer} by={help.answered_by} at={help.answered_ms} />
        </Note>
      )}
    </article>
  )
}
