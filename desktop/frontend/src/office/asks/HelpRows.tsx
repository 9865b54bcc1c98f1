// Officers' requests for help, as the province sees them.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { HelpRequest } from '../../base/api/asks'
import { useApi } from '../../base/api/queries'
import { useNotice } from '../../base/ui/notices'
import { paths } from '../../base/ui/router'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useCommuneName } from '../../feature/network/useJoined'
import { Dialog } from '../../base/ui/Dialog'
import { Table, type Column } from '../../base/ui/Table'
import { MachineFacts } from './MachineFacts'
import { Said } from './parts'
import { brief } from './words'
import { Write } from './Write'

export function HelpRows({ helps }: { helps: HelpRequest[] }) {
  const { t } = useWords()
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
      plain
      hideHeader
      label={t('asks.help.fromOffices')}
      columns={columns}
      rows={helps}
      rowKey={({ id }) => id}
      href={({ commune }) => paths.office(commune)}
      rowProps={({ state }) => ({ 'data-help': state })}
    />
  )
}

function Answer({ help, commune }: { help: HelpRequest; commune: string }) {
  const { t } = useWords()
  const api = useApi()
  const notice = useNotice()
  const [opened, setOpened] = useState(false)
  const [text, setText] = useState('')
  const open = () => {
    if (text === '') setText(help.answer)
    setOpened(true)
  }
  const send = async () => {
    await api.answerHelp(help.id, text)
    setOpened(false)
    notice(t('asks.queued'))
  }
  return (
    <>
      <Button variant="default" onClick={open}>
        {t(help.answer === '' ? 'asks.reply' : 'asks.help.correct')}
      </Button>
      <Dialog size="lg" opened={opened} onClose={() => setOpened(false)} title={`${t('asks.help.title')}: ${commune}`}>
        <Said text={help.text} by={t('asks.help.onPage', { by: help.by, page: help.page })} at={help.at_ms} />
        {help.machine !== undefined && <MachineFacts machine={help.machine} open />}
        <Write label={t('asks.reply')} button={t('asks.sendReply')} text={text} onText={setText} send={send} />
      </Dialog>
    </>
  )
}
