// That this machine has gone back in time: to when, what has come back, and what is left to check.
import { Button, Group } from '@mantine/core'
import { useState } from 'react'
import { useLocation } from 'wouter'
import { useApi, useRights, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { FormDialog } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { useRollback } from './useRollback'
import { type RollbackReport, rollbackCalls } from './calls'
import { rollbackTexts } from './texts'

/** An alert until an administrator closes it. It stands above the first page, and above all of hers. */
export function RollbackNotice() {
  const { t, label } = useWords(rollbackTexts)
  const report = useRollback()
  const manages = useRights().may('manage')
  const [location] = useLocation()
  if (report === undefined) return null
  return (
    <>
      {report.finding !== undefined && (
        <Alert
          tone="wait"
          urgency={manages || location === paths.home ? 'rollback' : undefined}
          title={label(report.finding)}
          detailsLabel={t('rollback.checks')}
        >
          <p>{report.came_back?.map(label).join(' ')}</p>
          <b>{t('rollback.checks')}</b>
          {report.checks?.map(({ text, page }) => (
            <p key={text.en}>
              {label(text)} {manages && page !== undefined && <Link to={page}>{t('rollback.open')}</Link>}
            </p>
          ))}
          {manages && <Closing report={report} />}
        </Alert>
      )}
      {report.temporary_codes !== undefined && <Alert tone="wait">{label(report.temporary_codes)}</Alert>}
    </>
  )
}

function Closing({ report }: { report: RollbackReport }) {
  const { t } = useWords(rollbackTexts)
  const [asking, setAsking] = useState(false)
  const close = useWrite(['node'], useApi(rollbackCalls).closeRollback)
  return (
    <Group gap="xs" mt="xs">
      {report.may_be_moved && (
        <Button variant="default" size="compact-sm" disabled={close.isPending} onClick={() => close.mutate(true)}>
          {t('rollback.onlyMoved')}
        </Button>
      )}
      <Button variant="default" size="compact-sm" onClick={() => setAsking(true)}>
        {t('rollback.close')}
      </Button>
      {close.isError && !asking && <ProblemNote error={close.error} />}
      {asking && (
        <FormDialog
          title={t('rollback.closeTitle')}
          submitLabel={t('rollback.checked')}
          mutation={close}
          onSubmit={() => close.mutate(false)}
          onClose={() => setAsking(false)}
        >
          <p>{t('rollback.closeHow')}</p>
          {report.incomplete && <Note tone="wait">{t('rollback.closeIncomplete')}</Note>}
        </FormDialog>
      )}
    </Group>
  )
}
