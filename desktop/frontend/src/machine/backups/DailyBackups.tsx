// Where this machine backs itself up every day, and how each place is doing.
import { Button, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { Form, FormDialog } from '../../base/ui/Form'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { useSetting } from '../../base/api/settings'
import { RecoveryKey } from './RecoveryKey'
import css from '../../base/ui/settings.module.css'
import { type BackupDestination, backupsCalls } from './calls'
import { backupsTexts } from './texts'

const refreshMs = 3_000

export function DailyBackups() {
  const { t } = useWords(backupsTexts)
  const api = useApi(backupsCalls)
  const daily = useSetting(backupsCalls, 'dailyBackups', refreshMs)
  const [path, setPath] = useState('')
  const [key, setKey] = useState('')
  const [stopping, setStopping] = useState<BackupDestination | null>(null)
  const add = useWrite(['office'], api.addDailyBackup, {
    onSuccess: ({ recovery_key }) => {
      setPath('')
      if (recovery_key !== '') setKey(recovery_key)
    },
  })
  const run = useWrite(['office'], api.runDailyBackups)
  const stop = useWrite(['office'], api.stopDailyBackup, { onSuccess: () => setStopping(null) })
  if (daily.data === undefined) return daily.isError && <ProblemNote error={daily.error} />
  const { destinations, drives, keep } = daily.data
  const connected = destinations.find((destination) => destination.connected)
  return (
    <>
      {key !== '' && <RecoveryKey text={key} />}
      <Card title={t('daily.title')}>
        <p>{t(destinations.length === 0 ? 'daily.none' : 'daily.how', { keep })}</p>
        {destinations.length > 0 && <Destinations rows={destinations} stop={setStopping} />}
        {run.isError && <ProblemNote error={run.error} />}
        <div className={css.places}>
          {drives.map((drive) => (
            <Button key={drive.path} disabled={add.isPending} onClick={() => add.mutate({ path: drive.path })}>
              {t('daily.to', { place: drive.label || drive.path })}
            </Button>
          ))}
          {connected !== undefined && (
            <>
              <Button variant="default" onClick={() => run.mutate()}>
                {t('daily.now')}
              </Button>
              <Button variant="default" onClick={() => add.mutate({ path: connected.path, new_key: true })}>
                {t('daily.newKey')}
              </Button>
            </>
          )}
        </div>
        <Form
          mutation={add}
          disabled={path.trim() === ''}
          submitLabel={t('daily.add')}
          submitProps={{ variant: 'default' }}
          onSubmit={() => add.mutate({ path: path.trim() })}
        >
          <TextInput
            label={t('daily.path')}
            description={t('daily.pathHint')}
            value={path}
            onChange={(event) => setPath(event.currentTarget.value)}
          />
        </Form>
      </Card>
      {stopping !== null && (
        <FormDialog
          title={t('daily.stopTitle')}
          submitLabel={t('daily.stop')}
          mutation={stop}
          onSubmit={() => stop.mutate(stopping.id)}
          onClose={() => setStopping(null)}
        >
          <p>{t('daily.stopHow', { place: stopping.path })}</p>
        </FormDialog>
      )}
    </>
  )
}

function Destinations({ rows, stop }: { rows: BackupDestination[]; stop: (row: BackupDestination) => void }) {
  const { t, label } = useWords(backupsTexts)
  const state = ({ running, connected, problem, good_ms }: BackupDestination) => {
    if (running) return <Chip tone="plain">{t('daily.running')}</Chip>
    if (!connected) return <Chip tone="wait">{t('daily.absent')}</Chip>
    if (problem !== undefined) return <Chip tone="bad">{t('daily.failed')}</Chip>
    return good_ms !== undefined && <Chip tone="ok">{t('daily.good')}</Chip>
  }
  const columns: Column<BackupDestination>[] = [
    {
      id: 'path',
      header: t('daily.place'),
      value: (row) => row.path,
      detail: (row) => row.problem && label(row.problem),
    },
    {
      id: 'good',
      header: t('daily.newest'),
      value: ({ good_ms }) => (good_ms === undefined ? t('daily.notYet') : showMoment(good_ms)),
    },
    { id: 'state', header: t('care.state'), kind: 'badge', cell: state },
    {
      id: 'stop',
      header: t('daily.stop'),
      kind: 'actions',
      cell: (row) => (
        <Button variant="subtle" size="compact-sm" onClick={() => stop(row)}>
          {t('daily.stop')}
        </Button>
      ),
    },
  ]
  return <Table label={t('daily.title')} columns={columns} rows={rows} rowKey={({ id }) => id} />
}
