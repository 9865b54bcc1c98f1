// A hand-out on paper and in Excel. Both are in Vietnamese, and add nothing up themselves.
import type { Table } from '../../../base/api/sheets'
import { inWords } from '../../../base/format/inWords'
import { showCount, showDecimal } from '../../../base/format/number'
import { capital, dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { Sheet, Signers } from '../../../base/ui/Paper'
import { showAmount, ticksOf } from './amounts'
import type { Amount, Handout, Row, Totals } from './calls'
import css from './handouts.module.css'

/** `hamlets` are all of the hand-out's, or one. */
type Props = { handout: Handout; hamlets: Handout['hamlets'] }

const noHamlet = 'Chưa ghi thôn'
const gone = { present: '', died: 'đã mất', left: 'đã chuyển đi', unlisted: 'không còn trong danh sách', casualty: '' }

const nameOf = ({ name, status }: Row) => (name || '(đã xóa tên)') + (gone[status] && ` (${gone[status]})`)
const isShown = (row: Row) => row.removed !== true || ticksOf(row).length > 0
const dueTo = (row: Row): Amount => (row.removed === true ? { money: 0, goods: 0 } : row.due)

/** Who signs. Someone who is gone, or may have died, leaves a blank for another's name. */
function signerOf(row: Row): string {
  const signed = ticksOf(row).flatMap(({ receiver }) => receiver ?? [])
  const name = [...new Set(signed)].join(', ') || row.receiver
  return name ?? (row.status === 'present' || ticksOf(row).length > 0 ? '' : 'Người nhận: ……………')
}

const paymentsTo = (row: Row) => ticksOf(row).filter(({ tick }) => tick === 'counts').length

const remarkOn = (row: Row) =>
  dotted(
    paymentsTo(row) > 1 && `phát ${paymentsTo(row)} lần`,
    row.removed === true && 'đã bỏ khỏi danh sách',
    row.warnings?.some((kind) => kind === 'ticked_twice' || kind === 'changed_apart') && 'chưa chốt',
    ticksOf(row).some(({ late }) => late) && 'ghi sau khi khóa đợt',
  )

/** Says whom the list may have lacked when the hand-out was made, or is empty. */
function gapsOf({ gaps }: Handout): string {
  if (!gaps) return ''
  const reasons = dotted(
    gaps.unlisted > 0 && `${gaps.unlisted} thôn thiếu danh sách nhân khẩu`,
    gaps.unplaced > 0 && `${gaps.unplaced} dòng hộ nghèo chưa rõ là hộ nào`,
    gaps.unknown > 0 && `${gaps.unknown} dòng chưa rõ có thuộc diện hay không`,
  )
  return `Danh sách có thể còn thiếu người. Lúc lập: ${reasons}`
}

/** The kinds of amount that the hand-out has. */
function kindsOf({ goods, unit, totals: { planned, high } }: Handout) {
  const money = { of: 'money', heading: 'Số tiền (đồng)', show: showCount } as const
  const things = { of: 'goods', heading: `${goods} (${unit})`, show: showDecimal } as const
  return [money, things].filter(({ of }) => planned[of] + high[of] > 0)
}

export function Sheets({ handout, hamlets }: Props) {
  const kinds = kindsOf(handout)
  const headings = kinds.map(({ heading }) => heading)
  const cells = (amount: Amount) =>
    kinds.map(({ of, show }) => (
      <td key={of} data-type="money">
        {show(amount[of], 'vi')}
      </td>
    ))
  const paid = ({ low, high }: Pick<Row, 'low' | 'high'>) => showAmount(handout, 'vi', low, high)
  const noun = handout.people ? 'người' : 'hộ'
  return (
    <div className={css.sheets}>
      {hamlets.length > 1 && (
        <Sheet official title="Bảng tổng hợp cấp phát" below={handout.title}>
          <table>
            <Headings names={['Thôn, tổ dân phố', `Số ${noun}`, ...headings, 'Đã phát']} />
            <tbody>
              {[...hamlets, { name: 'Tổng cộng', totals: handout.totals }].map(({ name, totals }, i) => (
                <tr key={i} className={i === hamlets.length ? css.total : undefined}>
                  <td>{name || noHamlet}</td>
                  <td data-type="money">{totals.rows}</td>
                  {cells(totals.planned)}
                  <td>{totals.paid > 0 && paid(totals)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          <InWords handout={handout} totals={handout.totals} />
          <Signers titles={['Người lập biểu', 'Kế toán', 'Chủ tịch UBND']} />
        </Sheet>
      )}
      {hamlets.map(({ code, name, rows, totals }) => (
        <Sheet official key={code} title="Danh sách ký nhận" below={dotted(handout.title, name || noHamlet)}>
          <table>
            <Headings
              names={[
                'TT',
                `${handout.people ? 'Họ và tên' : 'Chủ hộ'} (${name || noHamlet})`,
                'Năm sinh',
                'Số khẩu',
                ...headings,
                'Người nhận thay, ghi chú',
                'Ký nhận, điểm chỉ',
              ]}
            />
            <tbody>
              {rows.filter(isShown).map((row, i) => (
                <tr key={row.id}>
                  <td>{i + 1}</td>
                  <td className={css.name}>{nameOf(row)}</td>
                  <td>{row.born}</td>
                  <td data-type="money">{(row.removed !== true && row.members) || ''}</td>
                  {cells(dueTo(row))}
                  <td>{dotted(signerOf(row), ticksOf(row).length > 0 && `đã phát ${paid(row)}`, remarkOn(row))}</td>
                  <td className={css.signature} aria-label="Ký nhận" />
                </tr>
              ))}
              <tr className={css.total}>
                <td colSpan={4}>{`Cộng: ${totals.rows} ${noun}`}</td>
                {cells(totals.planned)}
                <td colSpan={2} aria-hidden />
              </tr>
            </tbody>
          </table>
          <InWords handout={handout} totals={totals} />
          <Signers titles={['Người lập biểu', 'Trưởng thôn', 'Người cấp phát', 'Chủ tịch UBND']} />
        </Sheet>
      ))}
    </div>
  )
}

function Headings({ names }: { names: string[] }) {
  return (
    <thead>
      <tr>
        {names.map((name) => (
          <th key={name}>{name}</th>
        ))}
      </tr>
    </thead>
  )
}

function InWords({ handout, totals: { planned, paid, low, high } }: { handout: Handout; totals: Totals }) {
  const isSettled = low.money === high.money && low.goods === high.goods
  return (
    <>
      <p className={css.inWords}>
        {planned.money > 0 && `Tổng số tiền (bằng chữ): ${capital(inWords(planned.money))} đồng. `}
        {paid > 0 && `Đã phát: ${showAmount(handout, 'vi', low, high)}`}
        {paid > 0 && (isSettled ? low.money > 0 && ` (${inWords(low.money)} đồng).` : ' (chưa chốt).')}
      </p>
      {handout.gaps && <p className={css.inWords}>{gapsOf(handout)}</p>}
    </>
  )
}

/** What was paid has two columns while it is a range, so that each cell is a number. */
export function toTable({ handout, hamlets }: Props): Table {
  const kinds = kindsOf(handout)
  const totals = hamlets.length === 1 && hamlets[0] ? hamlets[0].totals : handout.totals
  const isRange = kinds.some(({ of }) => totals.low[of] !== totals.high[of])
  const stages = isRange ? ['Được cấp', 'Đã phát ít nhất', 'Đã phát nhiều nhất'] : ['Được cấp', 'Đã phát']
  const cells = (...amounts: Amount[]) =>
    amounts.slice(0, stages.length).flatMap((amount) => kinds.map(({ of }) => amount[of]))
  const headings = ['Họ và tên', 'Năm sinh', 'Thôn', 'Số khẩu']
    .concat(stages.flatMap((stage) => kinds.map(({ heading }) => `${stage}: ${heading}`)))
    .concat('Người nhận thay', 'Cán bộ ghi', 'Ghi chú')
  const rows = hamlets.flatMap((hamlet) =>
    hamlet.rows.filter(isShown).map((row) => {
      const by = ticksOf(row).map(({ officer, day }) => `${officer} ${showDate(day)}`)
      const who = [nameOf(row), row.born, hamlet.name, row.removed === true ? null : row.members]
      return [...who, ...cells(dueTo(row), row.low, row.high), signerOf(row), by.join('; '), remarkOn(row)]
    }),
  )
  const sums = cells(totals.planned, totals.low, totals.high)
  const last = ['Tổng cộng', '', '', totals.members, ...sums, '', '', gapsOf(handout)]
  return { columns: headings.map((heading) => ({ heading, moment: false })), rows: [...rows, last] }
}
