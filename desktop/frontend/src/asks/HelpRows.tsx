// Officers' requests for help, as rows of one of the province's tables.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { HelpRequest } from '../api/asks'
import { useApi } from '../api/queries'
import { useNotice } from '../app/notices'
import { Link, paths } from '../app/router'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import { useCommuneName } from '../province/useJoined'
import css from './asks.module.css'
import { MachineFacts } from './MachineFacts'
import { Dialog, Said } from './parts'
import { brief } from './words'
import { Write } from './Write'

export function HelpRows({ helps }: { helps: HelpRequest[] }) {
  const nameOf = useCommuneName()
  return helps.map((help) => <HelpRow key={help.id} help={help} commune={nameOf(help.commune)} />)
}

function HelpRow({ help, commune }: { help: HelpRequest; commune: string }) {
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
    <tr data-help={help.state}>
      <th scope="row">
        <Link to={paths.office(help.commune)}>{commune}</Link>
        <small>{t('asks.help.officer')}</small>
      </th>
      <td className={css.said}>
        “{brief(help.text)}”
        <small>{`${help.answer === '' ? t('asks.help.withState') : t(`asks.help.state.${help.state}`)} · ${showMoment(help.at_ms)}`}</small>
      </td>
      <td>
        <Button variant="default" onClick={open}>
          {t(help.answer === '' ? 'asks.reply' : 'asks.help.correct')}
        </Button>
        <Dialog opened={opened} onClose={() => setOpened(false)} title={`${t('asks.help.title')}: ${commune}`}>
          <Said text={help.text} by={t('asks.help.onPage', { by: help.by, page: help.page })} at={help.at_ms} />
          {help.machine !== undefined && <MachineFacts machine={help.machine} open />}
          <Write label={t('asks.reply')} button={t('asks.sendReply')} text={text} onText={setText} send={send} />
        </Dialog>
      </td>
    </tr>
  )
}
