// Which program runs, what the province has sent, and how far each machine of the office is.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useApi, useNode } from '../../base/api/queries'
import { showBytes } from '../../base/format/number'
import { pick, useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { Part } from '../../base/ui/Part'
import { useSetting } from '../../base/api/settings'
import css from '../../base/ui/settings.module.css'
import { type OfficeUpdate, updatesCalls } from './calls'
import { backupsTexts } from '../backups/texts'
import { machinesFirstTexts } from '../machines/texts.first'
import { updatesTexts } from './texts'

const lookMs = 2_000

const tones: Record<string, 'ok' | 'wait' | 'bad' | undefined> = {
  running: 'ok',
  fetching: 'wait',
  waiting: 'wait',
  failed: 'bad',
}

export function UpdatePage() {
  const { t } = useWords(updatesTexts)
  const api = useApi(updatesCalls)
  const { data, error } = useSetting(updatesCalls, 'update', lookMs)
  const now = useMutation({ mutationFn: api.updateNow })
  return (
    <Part title={t('settings.update')} hint={t('settings.updateHint')} narrow>
      {error !== null && !now.isSuccess && <ProblemNote error={error} />}
      {now.isError && <ProblemNote error={now.error} />}
      {data !== undefined && (
        <Card>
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
        </Card>
      )}
      <p className={css.gone}>{t('update.how')}</p>
    </Part>
  )
}

function Offered({ update }: { update: OfficeUpdate }) {
  const { t, language } = useWords(backupsTexts, machinesFirstTexts, updatesTexts)
  const own = useNode().data?.device
  const size = ({ device, bytes }: OfficeUpdate['machines'][number]) =>
    device === own
      ? t('update.fetched', { have: showBytes(update.fetched, language), all: showBytes(bytes, language) })
      : showBytes(bytes, language)
  const columns: Column<OfficeUpdate['machines'][number]>[] = [
    {
      id: 'machine',
      header: t('care.machine'),
      value: ({ name }) => name,
      detail: ({ device }) => device === own && t('update.self'),
    },
    {
      id: 'state',
      header: t('care.state'),
      cell: ({ state, says }) => <Chip tone={tones[state] ?? 'plain'}>{pick(says, language)}</Chip>,
      detail: (machine) => (machine.state === 'fetching' ? size(machine) : machine.detail),
    },
    { id: 'at', header: t('care.at'), kind: 'moment', value: ({ at_ms }) => at_ms },
  ]
  return (
    <>
      <b>{t(update.withdrawn ? 'update.withdrawn' : 'update.offered', { version: update.offered })}</b>
      {update.notes !== '' && <p>{update.notes}</p>}
      <Table
        label={t('settings.machines')}
        columns={columns}
        rows={update.machines}
        rowKey={({ device }) => device}
        rowProps={({ state }) => ({ 'data-state': state })}
      />
      <p className={css.gone}>{t('update.listed')}</p>
    </>
  )
}
