// What each commune still has to set up. Once all are done, only the count of missing and old backups is left.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { Tabs } from '../../base/ui/Tabs'
import type { Office } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { TableExport } from '../../base/ui/TableExport'
import { useAtCentre } from '../../feature/network/level'
import { unprotectedMachines } from '../../machine/protection/offices'
import { BackupsNote } from './BackupsNote'
import { type NextStep, watchCalls } from './calls'
import { provincePaths } from '../province/paths'
import { watchPaths } from './paths'
import { watchTexts } from './texts'

const steps = ['join', 'protect', 'backup', 'sign_in', 'checklist', 'unknown'] as const
const refetchInterval = 60_000

export function NextSteps({ offices, show }: { offices: Office[]; show: (search: string) => void }) {
  const { t } = useWords(watchTexts)
  const api = useApi(watchCalls)
  const enabled = !useAtCentre()
  // The steps are read again as soon as the offices show progress, so that the page's counts agree.
  const progress = offices.map((office) => [office.code, unprotectedMachines(office), office.backup_warning])
  const query = useQuery({
    queryKey: ['offices', 'nextSteps', progress],
    queryFn: api.nextSteps,
    placeholderData: keepPreviousData,
    refetchInterval,
    enabled,
  })
  const [chosen, setChosen] = useState<NextStep['step']>()
  if (query.isLoading) return null
  const { done = 0, communes = [] } = query.data ?? {}
  // The card speaks for the communes that haven't got as far as their first backup.
  const early = new Set(communes.filter(({ step }) => step === 'protect' || step === 'backup').map(({ code }) => code))
  const backups = offices.some(({ code, backup_warning: age }) => age === 'old' || (age === 'none' && !early.has(code)))
  const at = (step: NextStep['step']) => communes.filter((commune) => commune.step === step)
  const rows = chosen === undefined ? [] : at(chosen)
  const officeOf = ({ code }: NextStep) => offices.find((office) => office.code === code)
  const columns: Column<NextStep>[] = [
    { id: 'name', header: t('offices.column.name'), value: ({ name }) => name },
    { id: 'step', header: t('nextSteps.what'), value: ({ step }) => t(`nextSteps.do.${step}`) },
    { id: 'machines', header: t('nextSteps.machines'), value: ({ machines }) => machines.join(', ') },
    { id: 'phone', header: t('offices.column.phone'), value: (commune) => officeOf(commune)?.expected.phone },
  ]
  return (
    <>
      {query.isError && <ProblemNote error={query.error} />}
      {communes.length > 0 && (
        <Card
          title={t('nextSteps.title', { done, all: done + communes.length })}
          aside={
            <TableExport
              title={t('nextSteps.list')}
              columns={columns}
              rows={rows.length > 0 ? rows : steps.flatMap(at)}
            />
          }
        >
          <Tabs
            name={t('nextSteps.what')}
            options={steps.filter((step) => at(step).length > 0)}
            chosen={chosen}
            words={(step) => t(`nextSteps.step.${step}`)}
            count={(step) => at(step).length}
            choose={(step) => setChosen(step === chosen ? undefined : step)}
          />
          {rows.length > 0 && (
            <Table
              label={t('nextSteps.list')}
              columns={columns}
              rows={rows}
              rowKey={({ code }) => code}
              href={({ code, step }) => (step === 'join' ? provincePaths.communes : watchPaths.office(code))}
            />
          )}
        </Card>
      )}
      {backups && <BackupsNote offices={offices} show={show} />}
    </>
  )
}
