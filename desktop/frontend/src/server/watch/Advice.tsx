// The offices that deserve a call although their machines work: a row for each reason.
import { Button } from '@mantine/core'
import type { Office } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import type { AdviceItem } from './calls'
import { watchTexts } from './texts'
import { useAdvice } from './useOffices'
import { namesText } from './words'

/** Joins the reasons that ask the same of the same communes, as most open items of a checklist do. */
function joinAlike(items: AdviceItem[]): AdviceItem[] {
  const rows = new Map<string, AdviceItem>()
  for (const item of items) {
    const key = [item.advice.vi, ...item.communes].join()
    const before = rows.get(key)?.text
    const text = before && { vi: `${before.vi}. ${item.text.vi}`, en: `${before.en}. ${item.text.en}` }
    rows.set(key, { ...item, text: text ?? item.text })
  }
  return [...rows.values()]
}

export function Advice({ offices, show }: { offices: Office[]; show: (search: string) => void }) {
  const { t, label } = useWords(watchTexts)
  const { data = [], error } = useAdvice()
  if (error !== null) return <ProblemNote error={error} />
  const rows = joinAlike(data.filter(({ communes }) => communes.length > 0))
  if (rows.length === 0) return null
  const officesOf = ({ communes }: AdviceItem) => offices.filter(({ code }) => communes.includes(code))
  const columns: Column<AdviceItem>[] = [
    { id: 'name', header: t('offices.column.name'), width: '170px', value: (row) => namesText(officesOf(row), t) },
    {
      id: 'reason',
      header: t('offices.column.reason'),
      value: ({ text }) => label(text),
      detail: ({ advice }) => label(advice),
    },
    {
      id: 'button',
      header: '',
      kind: 'actions',
      cell: ({ communes }) => (
        <Button variant="default" size="compact-sm" onClick={() => show(communes.join(' '))}>
          {t('offices.count', { n: communes.length })}
        </Button>
      ),
    },
  ]
  return (
    <Card flush title={t('offices.advice')}>
      <Table hideHeader label={t('offices.advice')} columns={columns} rows={rows} rowKey={({ kind }) => kind} />
    </Card>
  )
}

/** The same on one office's page. */
export function OfficeAdvice({ commune }: { commune: string }) {
  const { label } = useWords(watchTexts)
  const { data = [] } = useAdvice()
  const own = data.filter(({ communes }) => communes.includes(commune))
  return joinAlike(own.map((item) => ({ ...item, communes: [commune] }))).map(({ kind, text, advice }) => (
    <p key={kind}>{`${label(text)}. ${label(advice)}`}</p>
  ))
}
