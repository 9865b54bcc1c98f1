// The sheets for the notice board. Citizens read them, so they are always in Vietnamese.
import { Sheet } from '../../../base/ui/Paper'
import css from './opendata.module.css'
import type { FiguresPoster, PostedProcedure } from './calls'

const paragraphs = (lines: string[]) => lines.map((line, i) => <p key={i}>{line}</p>)

export function ProceduresSheet({ procedures, day }: { procedures: PostedProcedure[]; day: string }) {
  return (
    <Sheet title="Thủ tục hành chính: thời hạn và phí" below={`In ngày ${day}`}>
      <div className={css.poster} lang="vi">
        <table className={css.procedures}>
          <thead>
            <tr>
              <th>Thủ tục</th>
              <th>Thời hạn giải quyết</th>
              <th>Phí, lệ phí</th>
            </tr>
          </thead>
          <tbody>
            {procedures.map(({ code, name, term, fee }) => (
              <tr key={code}>
                <td>
                  <b>{name}</b> <small>{code}</small>
                </td>
                <td>{paragraphs(term)}</td>
                <td>{paragraphs(fee)}</td>
              </tr>
            ))}
          </tbody>
        </table>
        <p>
          Đây chưa phải là tất cả thủ tục của xã. Xin hỏi cán bộ tiếp nhận về thủ tục khác và về giấy tờ cần mang theo.
        </p>
      </div>
    </Sheet>
  )
}

export function FiguresSheet({ poster: { months, rows, notes }, day }: { poster: FiguresPoster; day: string }) {
  return (
    <Sheet title="Kết quả giải quyết công việc" below={`In ngày ${day}`}>
      <div className={css.poster} lang="vi" data-dense={months.length > 6 || undefined}>
        <table className={css.figures}>
          <thead>
            <tr>
              <th>Tháng</th>
              {months.map((month) => (
                <th key={month}>{month}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ id, label, definition, cells }) => (
              <tr key={id}>
                <td>
                  <b>{label.vi}</b>
                  <br />
                  <small>{definition.vi}</small>
                </td>
                {cells.map((cell, i) => (
                  <td key={i} data-type={cell.includes(' ') ? undefined : 'number'}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        {paragraphs(notes)}
      </div>
    </Sheet>
  )
}
