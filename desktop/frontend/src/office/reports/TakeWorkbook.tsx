// Takes a report's figures from a workbook, and asks first if it names another period or unit.
import { Button, FileButton } from '@mantine/core'
import { useRef, useState } from 'react'
import { Problem } from '../../base/api/problem'
import { useApi } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { useNotice } from '../../base/ui/notices'
import { encoded, type useReportChange } from './queries'
import { reportsCalls } from './calls'
import { reportsTexts } from './texts'

export function TakeWorkbook({ id, change }: { id: string; change: ReturnType<typeof useReportChange> }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const say = useNotice()
  const forget = useRef<() => void>(null)
  const [questioned, setQuestioned] = useState<{ file: File; why: string } | null>(null)
  const take = (file: File | null, confirmed: boolean) => {
    setQuestioned(null)
    forget.current?.() // so that the same file can be chosen again
    if (file === null) return
    change.mutate(async () => api.fillReport(id, { workbook: await encoded(file, t), confirmed }), {
      onSuccess: () => say(t('reports.taken')),
      onError: (error) => {
        if (!confirmed && error instanceof Problem && error.code === 'conflict')
          setQuestioned({ file, why: error.detail })
      },
    })
  }
  return (
    <>
      <FileButton accept=".xlsx" resetRef={forget} onChange={(file) => take(file, false)}>
        {(props) => (
          <Button variant="default" {...props}>
            {t('reports.fromExcel')}
          </Button>
        )}
      </FileButton>
      {questioned && (
        <FormDialog
          title={t('totals.rightFile')}
          submitLabel={t('totals.takeAnyway')}
          enterSubmits={false}
          onClose={() => setQuestioned(null)}
          onSubmit={() => take(questioned.file, true)}
        >
          <p>{questioned.why}</p>
          <p>{t('totals.notConverted')}</p>
        </FormDialog>
      )}
    </>
  )
}
