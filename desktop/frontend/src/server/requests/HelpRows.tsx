// Officers' requests for help, as the province sees them.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { useKeptText } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useCommuneName } from '../../feature/network/useJoined'
import { Dialog } from '../../base/ui/Dialog'
import { Table, type Column } from '../../base/ui/Table'
import { MachineFacts } from './MachineFacts'
import { Said } from './parts'
import { brief } from './words'
import { Write } from './Write'
import { type HelpRequest, asksCalls } from './calls'
import { watchPaths } from '../monitor/paths'
import { asksTexts } from './texts'

export function HelpRows({ helps }: { helps: HelpRequest[] }) {
  const { t } = useWords(asksTexts)
  const nameOf = useCommuneName()
  const columns: Column<HelpRequest>[] = [
    {
      id: 'commune',
      header: t('asks.commune'),
      width: '170px',
      value: (help) => nameOf(help.commune),
      detail: () => t('asks.help.officer'),
    },
    {
      id: 'text',
      header: t('asks.text'),
      value: ({ text }) => `“${brief(text)}”`,
      detail: ({ answer, state, at_ms: at }) =>
        `${answer === '' ? t('asks.help.withState') : t(`asks.help.state.${state}`)} · ${showMoment(at)}`,
    },
    {
      id: 'answer',
      header: '',
      kind: 'actions',
      cell: (help) => <Answer help={help} commune={nameOf(help.commune)} />,
    },
  ]
  if (helps.length === 0) return null
  return (
    <Table
      hideHeader
      label={t('asks.help.fromOffices')}
      columns={columns}
      rows={helps}
      rowKey={({ id }) => id}
      href={({ commune }) => watchPaths.office(commune)}
      rowProps={({ state }) => ({ 'data-help': state })}
    />
  )
}

export function Answer({ help, commune }: { help: HelpRequest; commune: string }) {
  const { t } = useWords(asksTexts)
  const [opened, setOpened] = useState(false)
  return (
    <>
      <Button variant="default" onClick={() => setOpened(true)}>
        {t(help.answer === '' ? 'asks.reply' : 'asks.help.correct')}
      </Button>
      <Dialog size="lg" opened={opened} onClose={() => setOpened(false)} title={`${t('asks.help.title')}: ${commune}`}>
        <Said text={help.text} by={t('asks.help.onPage', { by: help.by, page: help.page })} at={help.at_ms} />
        {help.machine !== undefined && <MachineFacts machine={help.machine} open />}
        <Reply help={help} close={() => setOpened(false)} />
      </Dialog>
    </>
  )
}

function Reply({ help, close }: { help: HelpRequest; close: () => void }) {
  const { t } = useWords(asksTexts)
  const api = useApi(asksCalls)
  const notice = useNotice()
  const [text, setText, draft] = useKeptText({ name: `help.${help.id}`, title: t('asks.reply') }, help.answer)
  const send = async () => {
    await api.answerHelp(help.id, text)
    draft.saved()
    close()
    notice(t('asks.queued'))
  }
  return (
    <Write
      label={t('asks.reply')}
      button={t('asks.sendReply')}
      text={text}
      onText={setText}
      draft={draft}
      send={send}
    />
  )
}
