// Prints what a list of households, residents or payees finds, with one sheet for each hamlet.
import { useMutation } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { CollectionProps, Rec } from '../../../base/api/types'
import { textOf } from '../../dossiers/dossier/dossier'
import { valueText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { mostPrinted, readAll } from '../../exports/gather'
import { findField } from '../../../base/schema/fields'
import { isNarrowed, toSearch, type ListState } from '../../../base/schema/search'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { PrintedSheets, PurposeItems, type Purpose, type SheetRow } from './HamletSheets'
import { yearOfBirth } from './notices'
import { fieldsTexts } from '../../../feature/fields/texts'
import { listTexts } from '../../../feature/list/texts'

/** By register: the fields that stand beside a name. They are listed here so that no identity number can get in. */
const notes: Record<string, string[]> = {
  households: ['DiaChi'],
  residents: ['QuanHe', 'TinhTrang'],
  payments: ['Loai', 'MucHuong', 'DenNgay'],
}

/** Returns the items for the list's menu, or null for other registers, and `printing`, which has to be drawn. */
export function useListSheets({ schema, collection }: CollectionProps, state: ListState) {
  const { t } = useWords(fieldsTexts, listTexts)
  const api = useApi()
  const search = {
    ...toSearch(collection, { ...state, cursors: [] }),
    limit: 200,
    ...(collection.id === 'households' && { derived: true }),
  }
  const read = useMutation({
    mutationFn: async (purpose: Purpose) => ({ purpose, page: await readAll(api, collection.id, search) }),
  })
  const fields = notes[collection.id]?.flatMap((name) => findField(collection, name) ?? [])
  if (fields === undefined) return { items: null, printing: null }
  const rowOf = (record: Rec): SheetRow => ({
    hamlet: textOf(record, 'Thon'),
    name: record.title,
    born: typeof record.derived?.NamSinhChuHo === 'number' ? String(record.derived.NamSinhChuHo) : yearOfBirth(record),
    note: fields
      .flatMap((field) => {
        const text = valueText(schema, field, record.values[field.name], 'vi', t)
        return !text ? [] : field.type === 'date' ? `${field.label.vi} ${text}` : text
      })
      .join(' · '),
  })
  const printing = (
    <>
      {read.isPending && <span role="status">{t('app.reading')}</span>}
      {read.isError && <ProblemNote error={read.error} />}
      {read.data?.page === null && <span role="alert">{t('views.tooLong', { most: mostPrinted })}</span>}
      {read.data?.page && (
        <PrintedSheets
          schema={schema}
          title={collection.label.vi}
          {...(isNarrowed(state) ? { remark: 'Danh sách đã được lọc.' } : {})}
          rows={read.data.page.items.map(rowOf)}
          purpose={read.data.purpose}
          onPrinted={read.reset}
        />
      )}
    </>
  )
  return { items: <PurposeItems choose={read.mutate} />, printing }
}
