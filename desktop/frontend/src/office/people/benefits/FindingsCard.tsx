// One card of the households' page: a few people, why each is listed, and what to do about it.
import { useState, type ReactNode } from 'react'
import { Link } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { Pieces } from '../../../base/ui/Pieces'
import css from '../households/households.module.css'
import { benefitsFirstTexts } from './texts.first'

export type FindingRow = {
  key: string
  name: string
  /** Where her name leads. */
  href?: string
  /** The line below her name, such as her year of birth and her hamlet. */
  about: string
  reason: ReactNode
  detail?: ReactNode
  actions?: ReactNode
}

type Props = {
  /** It must not name a citizen. */
  title: string
  aside?: ReactNode
  rows: FindingRow[]
  /** How many rows are shown until the officer asks for all. */
  first?: number
}

/** Draws nothing without rows. */
export function FindingsCard({ title, aside, rows, first = 3 }: Props) {
  const { t } = useWords(benefitsFirstTexts)
  const [whole, setWhole] = useState(false)
  if (rows.length === 0) return null
  const columns: Column<FindingRow>[] = [
    {
      id: 'name',
      header: t('benefits.person'),
      width: '26%',
      cell: ({ name, href }) => (href === undefined ? name : <Link to={href}>{name}</Link>),
      detail: ({ about }) => <Pieces text={about} after=" ·" />,
    },
    { id: 'reason', header: t('benefits.reason'), cell: ({ reason }) => reason, detail: ({ detail }) => detail },
    {
      id: 'actions',
      header: t('benefits.actions'),
      kind: 'actions',
      width: 'fit',
      cell: ({ actions }) => <div className={css.buttons}>{actions}</div>,
    },
  ]
  const shown = whole ? rows : rows.slice(0, first)
  const hidden = rows.length - shown.length
  const more = hidden > 0 && (
    <button type="button" className={css.more} onClick={() => setWhole(true)}>
      {t(first === 0 ? 'benefits.show' : 'benefits.more', { count: hidden })}
    </button>
  )
  return (
    <Card flush title={title} aside={aside} aria-label={title} className={css.findings}>
      {shown.length > 0 && <Table hideHeader label={title} columns={columns} rows={shown} rowKey={({ key }) => key} />}
      {more}
    </Card>
  )
}
