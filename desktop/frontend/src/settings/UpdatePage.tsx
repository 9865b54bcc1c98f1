// Which program runs, what the province has sent, and how far each machine of the office is.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useApi, useNode } from '../api/queries'
import type { OfficeUpdate } from '../api/types'
import { showBytes } from '../format/number'
import { showMoment } from '../format/time'
import { pick, useWords } from '../i18n'
import node from '../node/node.module.css'
import { Chip } from '../ui/Chip'
import { ProblemNote } from '../ui/ProblemNote'
import { Part } from './Part'
import css from './settings.module.css'

const lookMs = 2_000

const tones: Record<string, 'ok' | 'wait' | 'bad' | undefined> = {
  running: 'ok',
  fetching: 'wait',
  waiting: 'wait',
  failed: 'bad',
}

export function UpdatePage() {
  const { t } = useWords()
  const api = useApi()
  const { data, error } = useQuery({ queryKey: ['office', 'update'], queryFn: api.update, refetchInterval: lookMs })
  const now = useMutation({ mutationFn: api.updateNow })
  return (
    <Part title={t('settings.update')} hint={t('settings.updateHint')}>
      {error !== null && !now.isSuccess && <ProblemNote error={error} />}
      {now.isError && <ProblemNote error={now.error} />}
      {data !== undefined && (
        <section className={node.card}>
          <p>
            {t('update.running', { version: data.running })}{' '}
            {data.former !== '' && t('update.former', { version: data.former })}
          </p>
          {data.offered === '' ? <p>{t('update.none')}</p> : <Offered update={data} />}
          {data.ready && (
            <>
              <p>{t('update.nowHow')}</p>
              <div className={css.places}>
                <Button disabled={now.isPending} onClick={() => now.mutate()}>
                  {t('update.now')}
                </Button>
              </div>
            </>
          )}
          <p role="status">{now.isSuccess && data.running !== data.offered && t('update.asked')}</p>
        </section>
      )}
      <p className={css.gone}>{t('update.how')}</p>
    </Part>
  )
}

function Offered({ update }: { update: OfficeUpdate }) {
  const { t, language } = useWords()
  const own = useNode().data?.device
  const size = ({ device, bytes }: OfficeUpdate['machines'][number]) =>
    device === own
      ? t('update.fetched', { have: showBytes(update.fetched, language), all: showBytes(bytes, language) })
      : showBytes(bytes, language)
  return (
    <>
      <h2>{t(update.withdrawn ? 'update.withdrawn' : 'update.offered', { version: update.offered })}</h2>
      {update.notes !== '' && <p>{update.notes}</p>}
      <table className={node.table}>
        <tbody>
          {update.machines.map((machine) => (
            <tr key={machine.device} data-state={machine.state}>
              <th scope="row">
                {machine.name}
                {machine.device === own && <small>{t('update.self')}</small>}
              </th>
              <td>
                <Chip tone={tones[machine.state] ?? 'plain'}>{pick(machine.says, language)}</Chip>{' '}
                {machine.state === 'fetching' ? size(machine) : machine.detail}
              </td>
              <td>{showMoment(machine.at_ms)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}
