// The relief list on paper, in Vietnamese: a summary, and for each hamlet its own sheets on which households sign.
import { inWords } from '../../../base/format/inWords'
import { showCount } from '../../../base/format/number'
import { showDate } from '../../../base/format/time'
import { Sheet } from '../../../base/ui/Paper'
import { damageFields, sumOf, useTexts, type Pack } from './relief'
import css from './relief.module.css'
import type { AffectedHousehold } from '../calls'

type Homes = { homes: AffectedHousehold[] }

const noHamlet = 'Chưa ghi thôn'
const amounts = ['Số tiền (đồng)', 'Gạo (kg)']

export function ReliefSheets({ pack, day, homes, total }: Homes & { pack: Pack; day: string; total: number }) {
  const hamlets = [...new Set(homes.map(({ hamlet }) => hamlet))].map((name) => ({
    name: name || noHamlet,
    own: homes.filter(({ hamlet }) => hamlet === name),
  }))
  const part = homes.length < total ? ` · Trích ${homes.length} trong ${total} hộ` : ''
  const event = `Đợt thiên tai từ ngày ${showDate(day)}${part}`
  return (
    <div className={css.sheets}>
      {hamlets.length > 1 && (
        <Sheet official title="Bảng tổng hợp hỗ trợ hộ bị thiệt hại do thiên tai" below={event}>
          <table>
            <Headings names={['TT', 'Thôn, tổ dân phố', 'Số hộ', 'Số khẩu', ...amounts]} />
            <tbody>
              {[...hamlets, { name: 'Tổng cộng', own: homes }].map(({ name, own }, i) => (
                <tr key={i} className={own === homes ? css.total : undefined}>
                  <td>{own !== homes && i + 1}</td>
                  <td>{name}</td>
                  <td data-type="money">{own.length}</td>
                  <Sums homes={own} fields={['SoKhau', 'HoTro', 'Gao']} />
                </tr>
              ))}
            </tbody>
          </table>
          <SumInWords homes={homes} />
          <Signers titles={['Người lập biểu', 'Kế toán', 'Chủ tịch UBND']} />
        </Sheet>
      )}
      {hamlets.map(({ name, own }) => (
        <Sheet official key={name} title="Danh sách hỗ trợ hộ bị thiệt hại do thiên tai" below={`${name} · ${event}`}>
          <HamletTable pack={pack} homes={own} />
          <SumInWords homes={own} />
          <Signers titles={['Người lập biểu', 'Trưởng thôn', 'Người cấp phát', 'Chủ tịch UBND']} />
        </Sheet>
      ))}
    </div>
  )
}

function HamletTable({ pack, homes }: Homes & { pack: Pack }) {
  const { text, describe } = useTexts(pack, true)
  return (
    <table>
      <Headings
        names={['TT', 'Chủ hộ', 'Năm sinh', 'Diện hộ', 'Thiệt hại', 'Số khẩu', ...amounts, 'Ký nhận, điểm chỉ']}
      />
      <tbody>
        {homes.map((home, i) => (
          <tr key={home.id}>
            <td>{i + 1}</td>
            <td className={css.name}>{text(home, 'ChuHo') || '(đã xóa tên, có thể trùng dòng khác)'}</td>
            <td>{text(home, 'NamSinh')}</td>
            <td data-type="number">{text(home, 'PhanLoai')}</td>
            <td>
              {describe(home, damageFields)}{' '}
              {(home.deleted ?? home.differing?.some(isFigure)) && <b>(số liệu chưa thống nhất)</b>}
            </td>
            <Sums homes={[home]} fields={['SoKhau', 'HoTro', 'Gao']} />
            <td className={css.signature} aria-label="Ký nhận" />
          </tr>
        ))}
        <tr className={css.total}>
          <td colSpan={5}>{`Cộng ${homes[0]?.hamlet ?? ''}: ${homes.length} hộ`}</td>
          <Sums homes={homes} fields={['SoKhau', 'HoTro', 'Gao']} />
          <td aria-hidden />
        </tr>
      </tbody>
    </table>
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

/** What nobody has entered stays blank, to be filled in by hand. */
function Sums({ homes, fields }: Homes & { fields: string[] }) {
  return fields.map((field) => {
    const known = homes.filter(({ values }) => values[field] !== undefined).length
    const atLeast = field === 'SoKhau' && known < homes.length ? '≥ ' : ''
    return (
      <td key={field} data-type="money">
        {known > 0 && atLeast + showCount(sumOf(homes, field), 'vi')}
        {known > 0 && isOpen(homes, field) && <b> (chưa chốt)</b>}
      </td>
    )
  })
}

function SumInWords({ homes }: Homes) {
  const words = inWords(sumOf(homes, 'HoTro'))
  const known = homes.some(({ values }) => values.HoTro !== undefined)
  return (
    <p className={css.inWords}>
      Tổng số tiền (bằng chữ):{' '}
      <i>{known ? `${words.charAt(0).toUpperCase()}${words.slice(1)} đồng.` : '…'.repeat(40)}</i>
      {known && isOpen(homes, 'HoTro') && <b> Số tiền này chưa chốt.</b>}
    </p>
  )
}

/** The places to sign below a printed table. */
export function Signers({ titles }: { titles: string[] }) {
  return (
    <div className={css.signers}>
      <p>Ngày …… tháng …… năm ………</p>
      {titles.map((title) => (
        <div key={title}>
          <b>{title}</b>
          <br />
          <i>(Ký, ghi rõ họ tên)</i>
        </div>
      ))}
    </div>
  )
}

const isFigure = (field: string) => !['GhiChu', 'SoDienThoai'].includes(field)

const isOpen = (homes: AffectedHousehold[], field: string) =>
  homes.some(({ deleted, differing }) => deleted ?? differing?.some((name) => name === field || name === 'Dot'))
