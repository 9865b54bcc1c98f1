// The tracking book: every dossier that was received in a period, whatever the list on the screen shows.
import { useState } from 'react'
import { officeDay, readDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { usePrintRegister } from '../../../feature/list/Register'
import { useNow } from '../../../base/api/useNow'
import type { CollectionProps } from '../../../base/api/types'
import { firstState } from '../../../base/schema/search'
import { DateField } from '../../../base/ui/DateField'
import { FieldGrid, FormDialog } from '../../../base/ui/Form'
import { fields } from './dossier'
import { dossierTexts } from './texts'

export function TrackingBookDialog({ close, ...pack }: CollectionProps & { close: () => void }) {
  const { t, label } = useWords(dossierTexts)
  const now = useNow() ?? 0
  const [typedFrom, setFrom] = useState(() => showDate(`${officeDay(now).slice(0, 8)}01`))
  const [typedTo, setTo] = useState(() => showDate(officeDay(now)))
  const [first, last] = [readDay(typedFrom, now), readDay(typedTo, now)]
  const [tried, setTried] = useState(false)
  const period = first !== null && last !== null && first <= last ? { from: showDate(first), to: showDate(last) } : null
  const { print, printing } = usePrintRegister(
    pack,
    { ...firstState(), tab: 'all', conditions: { [fields.received]: period ?? {} } },
    period === null ? undefined : t('dossier.book.period', period),
  )
  return (
    <FormDialog
      title={label(pack.collection.printed?.title ?? pack.collection.label)}
      onClose={close}
      onSubmit={() => (period === null ? setTried(true) : print())}
      submitLabel={t('table.print')}
      cancelLabel={t('app.close')}
    >
      <FieldGrid>
        <DateField data-autofocus label={t('dossier.book.from')} typed={typedFrom} onType={setFrom} />
        <DateField
          label={t('dossier.book.to')}
          typed={typedTo}
          onType={setTo}
          error={tried && period === null ? t('dossier.book.badPeriod') : undefined}
        />
      </FieldGrid>
      {printing}
    </FormDialog>
  )
}
