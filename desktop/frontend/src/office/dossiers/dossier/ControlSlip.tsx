// The control slip that travels with a dossier's papers: a row for each time that it changes hands, signed in ink.
// The columns follow one province's software of 2025. The official annex wasn't found, so it claims no form number.
import type { Rec } from '../../../base/api/types'
import { valueText } from '../../../feature/fields/FieldValue'
import { showStoredMoment } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { pick, useWords, type Language, type Translate } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import { PrintOnce, Sheet } from '../../../base/ui/Paper'
import { fields, isInOffice, momentOf, moves, textOf, type DossierProps } from './dossier'
import css from './dossier.module.css'
import { fieldsTexts } from '../../../feature/fields/texts'
import { dossierTexts } from './texts'

/** An empty name is written in by hand. */
type Handover = { from: string; to: string; atMs: number | null; note: string; timing?: Rec['ended'] }

const columns = ['parties', 'time', 'giverSigns', 'receiverSigns', 'result', 'note'] as const

/** A slip that is printed at reception has room for the handovers to come. */
const rowsAtLeast = 6

/** Prints as soon as it is drawn. */
export function ControlSlip({ schema, collection, record, onPrinted }: DossierProps & { onPrinted: () => void }) {
  const { t, language } = useWords(fieldsTexts, dossierTexts)
  const shown = (name: string) => {
    const field = findField(collection, name)
    return field && valueText(schema, field, record.values[name], language, t)
  }
  const head = [
    ['owner', dotted(record.title, textOf(record, fields.what))],
    ['code', dotted(shown(fields.number), shown(fields.official))],
    ['received', shown(fields.received)],
    ['due', shown(fields.due)],
    ['department', shown(fields.department)],
    ['partner', null],
  ] as const
  const rows = handovers(record, t, language)
  const blank: Handover = { from: '', to: '', atMs: null, note: '' }
  const open = isInOffice(record) && momentOf(record, fields.handedOver) === null
  const blanks = Array.from({ length: open ? Math.max(1, rowsAtLeast - rows.length) : 0 }, () => blank)
  return (
    <PrintOnce onPrinted={onPrinted}>
      <Sheet title={t('dossier.control.title')} below={t('dossier.control.book')}>
        <div className={css.slipHead}>
          {head.map(([name, text]) => (
            <div key={name}>
              {t(`dossier.control.${name}`)}: <b>{text ?? '……………………'}</b>
            </div>
          ))}
        </div>
        <table className={css.slip}>
          <thead>
            <tr>
              {columns.map((name) => (
                <th key={name}>{t(`dossier.control.${name}`)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {[...rows, ...blanks].map((row, i) => (
              <tr key={i}>
                <td>
                  {t('dossier.control.giver')}: {row.from}
                  <br />
                  {t('dossier.control.receiver')}: {row.to}
                </td>
                <td>{row.atMs !== null && showStoredMoment(row.atMs)}</td>
                <td />
                <td />
                <td>{row.timing && t(`dossier.control.${row.timing}`)}</td>
                <td>{row.note}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Sheet>
    </PrintOnce>
  )
}

/** The steps at which a dossier changes hands, or ends. */
const handing = ['submit', 'send-back', moves.sign, moves.finish, 'refuse', 'withdraw', 'stop']

function handovers(record: Rec, t: Translate<typeof dossierTexts>, language: Language): Handover[] {
  const steps = record.steps ?? []
  const receiver = record.cells?.[fields.received]?.siblings[0]
  const reception = {
    from: record.title,
    to: record.printed?.findLast(({ form }) => form === 'receipt')?.by ?? receiver?.officer ?? '',
    atMs: momentOf(record, fields.received),
    note: t('dossier.stage.received'),
  }
  const between = steps.flatMap((step, i) => {
    if (step.move === 'correct-holder' || (step.to === undefined && !handing.includes(step.move))) return []
    const following = steps.slice(i + 1).find(({ officer }) => officer !== step.officer)
    const note = [step.to === undefined && pick(step.label, language), step.note].filter(Boolean).join(': ')
    return [
      { from: step.officer, to: step.to ?? following?.officer ?? '', atMs: step.at_ms, note, timing: step.timing },
    ]
  })
  const handedOver = momentOf(record, fields.handedOver)
  if (handedOver === null) return [reception, ...between]
  // The citizen may come late for a result that was ready in time.
  const judged = handedOver === momentOf(record, fields.finished)
  const to = textOf(record, fields.collector) || record.title
  const last = {
    from: textOf(record, fields.handedOverBy),
    to,
    atMs: handedOver,
    note: t('dossier.stage.handOver'),
    timing: judged ? record.ended : undefined,
  }
  return [reception, ...between, last]
}
