// The way from a record's Excel attachment to the editor of forms.
import { Button } from '@mantine/core'
import { useRights } from '../../base/api/queries'
import { useSeat } from '../../base/api/seat'
import type { Rec, RecordFile } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { navigate } from '../../base/ui/router'
import { reportsPaths } from './paths'
import { reportsFirstTexts } from './texts.first'

export function FillAttachment({ record, file }: { record: Rec; file: RecordFile }) {
  const { t } = useWords(reportsFirstTexts)
  const writes = useRights().may('write')
  const province = useSeat() === 'province'
  if (!/\.xlsx?$/i.test(file.name) || !file.here || file.locked || record.secret || province || !writes) return null
  const source = [record.collection, record.id, file.hash].map(encodeURIComponent).join('/')
  return (
    <Button variant="default" onClick={() => navigate(`${reportsPaths.report('new')}?from=${source}`)}>
      {t('reports.fillThis')}
    </Button>
  )
}
