// With the findings: the choice of a hamlet, and the sheets for the hamlets' heads.
import { NativeSelect } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { byHamlet } from '../hamlets/byHamlet'
import { HamletSheets } from '../hamlets/HamletSheets'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { inLists, type List } from './findings'
import css from '../households/households.module.css'
import type { Finding, Findings } from './calls'
import { benefitsTexts } from './texts'

type ChoiceProps = {
  schema: Schema
  /** What waits for an officer. A row that doesn't count only lets its hamlet be chosen. */
  rows: { hamlet: string; counts: boolean }[]
  /** Null for the whole commune. */
  chosen: string | null
  choose: (hamlet: string | null) => void
}

const countOf = (rows: ChoiceProps['rows']) => rows.filter(({ counts }) => counts).length

export function HamletChoice({ schema, rows, chosen, choose }: ChoiceProps) {
  const { t } = useWords(benefitsTexts)
  const hamlets = byHamlet(schema, rows).sort((a, b) => countOf(b.rows) - countOf(a.rows))
  const choices = new Map<string | null, { name: string; count: number }>([
    [null, { name: t('benefits.commune'), count: countOf(rows) }],
    ...hamlets.map(
      ({ code, name, rows: own }) => [code, { name: name || t('benefits.noHamlet'), count: countOf(own) }] as const,
    ),
  ])
  const codes = [...choices.keys()]
  return (
    <NativeSelect
      className={css.hamlets}
      aria-label={t('benefits.byHamlet')}
      data={[...choices.values()].map(({ name, count }, at) => ({
        value: String(at),
        label: t('benefits.waitingIn', { name, n: count }),
      }))}
      value={codes.indexOf(chosen)}
      onChange={(event) => choose(codes[Number(event.currentTarget.value)] ?? null)}
    />
  )
}

const printed = ['due', 'gone', 'twice', 'inHand', 'maybePaid'] as const satisfies List[]

/** What the hamlet's head is asked to find out. The sheets are always in Vietnamese. */
const questions: Partial<Record<Finding['kind'], string>> = {
  due: 'Đã có lương hưu hay trợ cấp chưa? Có muốn đề nghị hưởng trợ cấp hưu trí xã hội không?',
  in_hand: 'Xã đã lập hồ sơ trợ cấp hưu trí xã hội. Nếu chưa ký đề nghị, xin mời ký.',
  maybe_paid: 'Có đang nhận lương hưu hay trợ cấp không?',
  gone: 'Xin xác nhận có đúng không.',
  maybe_gone: 'Trong thôn có ai khác cùng tên đang nhận tiền không?',
  said_dead: 'Người này còn sống không? Nếu đã mất, xin ghi ngày mất.',
  twice: 'Mỗi tháng đang nhận mấy khoản?',
}

type SheetsProps = { schema: Schema; found: Findings; findings: Finding[] }

export function AskTheHeads({ schema, found, findings }: SheetsProps) {
  const { t } = useWords(benefitsTexts)
  const [list, setList] = useState<List | ''>('')
  const chosen = list === '' ? inLists(findings, 'due', 'gone', 'twice') : inLists(findings, list)
  const dates = [...new Set([found.list_date, found.list_latest ?? found.list_date])].map((day) => showDate(day))
  // A person with two rows is printed once.
  const rows = new Map(
    chosen
      .filter(({ kind }) => kind in questions)
      .map(({ kind, resident, name, year, hamlet, head, reason }) => [
        `${kind} ${resident ?? `${name} ${year}`}`,
        { hamlet, name, head, born: year, note: `${reason.vi.replace(/[^?]$/, '$&.')} ${questions[kind] ?? ''}` },
      ]),
  )
  return (
    <Card title={t('benefits.askHeads')}>
      <p className={css.quiet}>{t('benefits.askHeadsHint')}</p>
      <NativeSelect
        aria-label={t('benefits.printWhich')}
        data={[
          { value: '', label: t('benefits.print.waiting') },
          ...printed.map((name) => ({ value: name, label: t(`benefits.print.${name}`) })),
        ]}
        value={list}
        onChange={(event) => setList(event.currentTarget.value as List | '')}
      />
      <HamletSheets
        button={{ style: { alignSelf: 'start' } }}
        schema={schema}
        title="Danh sách nhờ trưởng thôn hỏi giúp"
        remark={found.list_date === '' ? '' : `Theo danh sách hộ ngày ${dates.join(' đến ')}.`}
        rows={[...rows.values()]}
      />
    </Card>
  )
}
