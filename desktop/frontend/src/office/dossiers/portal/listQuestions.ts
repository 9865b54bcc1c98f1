// The questions that a list raises, and the answers that they have.
import type { ListLine } from '../../../base/api/types'
import { capital, dotted, shortened } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { findField } from '../../../base/schema/fields'
import type { ImportRow } from '../../imports/ImportRows'
import { importsTexts } from '../../imports/texts'
import { codesOf, wordQuestions } from '../../imports/wordQuestions'
import { reopen, separate } from './choice'
import { type ListView, officerField, useChangeWords } from './listView'
import { portalTexts } from './texts'

/** A question that has an answer says what that is, and can be answered anew. */
type Question = ImportRow & { answered?: boolean }

export function useQuestions(view: ListView) {
  const kinds = {
    file: useFileQuestions(view),
    rows: useRowQuestions(view),
    officers: useOfficerQuestions(view),
    names: useNameQuestions(view),
  }
  const { t } = useWords(portalTexts)
  const all = Object.values(kinds).flat()
  const summary = (['file', 'rows', 'officers', 'names'] as const).flatMap((kind) => {
    const n = kinds[kind].filter(({ answered }) => !answered).length
    return n === 0 ? [] : t(`portal.asks.${kind}`, { n })
  })
  return {
    open: all.filter(({ answered }) => !answered),
    answered: all.filter(({ answered }) => answered),
    summary: summary.join(', '),
  }
}

/** Returns an answer that leaves a row out of this list and the next. */
export function skipping({ steps }: ListView, row: number) {
  return () => {
    steps.decide(reopen(steps.decisions, row))
    steps.answer({ skip: [...(steps.answers.skip ?? []), row] })
  }
}

function useFileQuestions(view: ListView): Question[] {
  const words = useWords(portalTexts, importsTexts)
  const { t, label } = words
  const { plan, steps, ask, collection } = view
  const { memory, preview, reach, sources } = plan
  const { reading } = steps.answers
  const readAs = (letter: string, field: string) => () =>
    steps.answer({ reading: { ...reading, columns: { ...reading.columns, [letter]: field } } })
  const columns = preview.columns.flatMap(({ letter, heading, field: guess }): Question[] => {
    const isGuessed = memory.guessed.includes(letter)
    const field = findField(collection, guess)
    if (!isGuessed && letter !== memory.officer_column) return []
    const says = isGuessed && field ? t('portal.guessed', { field: label(field.label) }) : t('portal.officerColumn')
    const answers = [
      { label: t('portal.yes'), run: readAs(letter, isGuessed ? guess : officerField) },
      { label: t('portal.no'), run: readAs(letter, '') },
    ]
    return [{ key: `column ${letter}`, who: heading, says, answers }]
  })
  const unknown = sources.filter(({ ours, answered }) => !ours && answered !== true)
  const [sole] = unknown.length === 1 ? unknown : []
  const whose = (name: string, ours: boolean) => () =>
    steps.answer({ sources: { ...steps.answers.sources, [name]: ours } })
  const agencies: Question = {
    key: 'agencies',
    who: shortened((unknown.length > 0 ? unknown : sources).map(({ name }) => name).join(', '), 60),
    answered: unknown.length === 0,
    says: t(unknown.length === 0 ? 'portal.agenciesKnown' : sole ? 'portal.agency' : 'portal.agencies', {
      names: sources.flatMap(({ name, ours }) => (ours ? name : [])).join(', ') || t('portal.empty'),
    }),
    hint: unknown.length > 0 && t('portal.rows', { n: unknown.reduce((sum, { rows }) => sum + rows, 0) }),
    answers: sole
      ? [true, false].map((ours) => ({ label: t(ours ? 'portal.yes' : 'portal.no'), run: whose(sole.name, ours) }))
      : [{ label: t('importing.choose'), run: () => ask({ about: 'agencies' }) }],
  }
  const system: Question = {
    key: 'system',
    who: reach.system.name,
    says: t('portal.newSystem'),
    answers: [
      { label: t('portal.yes'), run: () => steps.answer({ system: reach.system.name }) },
      { label: t('importing.choose'), run: () => ask({ about: 'export' }) },
    ],
  }
  const choose = (next: typeof reading) => steps.answer({ reading: next })
  const order: Question = {
    key: 'dates',
    who: t('portal.dateOrder'),
    says: t('portal.whichOrder'),
    hint: t('portal.orderDiffers'),
    answers: (['dmy', 'mdy'] as const).map((dates) => ({
      label: capital(t(`sheets.${dates}`)),
      run: () => choose({ ...reading, dates }),
    })),
  }
  return [
    ...(memory.asks_dates === true ? [order] : []),
    ...(reach.further_system && steps.answers.system === undefined ? [system] : []),
    ...(sources.length > 0 ? [agencies] : []),
    ...columns,
    ...wordQuestions({ ...view, columns: preview.columns, choices: reading, choose }, words),
  ]
}

function useRowQuestions(view: ListView): Question[] {
  const { t, label } = useWords(portalTexts, importsTexts)
  const { name, value, theirs } = useChangeWords(view)
  const { plan, outcome, steps, ask, collection } = view
  const { answers } = steps
  const rowName = (row: number) => capital(t('sheets.row', { row }))
  const skip = (row: number) => ({ label: t('portal.skip'), run: skipping(view, row) })
  const askAgain = (key: string, row?: number) => ({
    label: t('portal.askAgain'),
    run: () =>
      steps.answer({
        forget: [...(answers.forget ?? []), key],
        skip: (answers.skip ?? []).filter((other) => other !== row),
        gone: (answers.gone ?? []).filter((other) => other !== key),
      }),
  })
  const disagreement = (line: ListLine) => {
    const other = theirs(line, collection.person?.name)
    return other === undefined ? t('portal.otherDetails') : t('portal.otherName', { name: other })
  }
  const match = (line: ListLine): Question => ({
    key: `line ${line.row}`,
    who: line.who,
    ...(line.by === 'code'
      ? { says: disagreement(line), hint: t('portal.sameCode', { code: line.code }) }
      : { says: t('portal.isIt', { number: line.number }), hint: t(`portal.by.${line.by}`) }),
    answers: [{ label: t('portal.compare'), run: () => ask({ about: 'row', row: line.row }) }],
  })
  // A save may refuse rows that its preview accepted.
  const faults = (steps.save.data ?? plan).list.faults.filter(({ awaits_word: waits }) => waits !== true)
  return [
    ...outcome.openLines.map(match),
    ...outcome.openDoubtful.map(({ row, code, who }) => ({
      key: `doubtful ${row}`,
      who,
      says: t('portal.doubtful'),
      hint: code,
      answers: [{ label: t('portal.addIt'), run: () => steps.decide(separate(steps.decisions, row)) }, skip(row)],
    })),
    ...[...new Map(faults.map((fault) => [fault.row, fault])).values()].map(({ row, who, code }) => ({
      key: `fault ${row}`,
      who: who ?? rowName(row),
      hint: dotted(who !== undefined && rowName(row), code),
      says: faults.flatMap((one) => (one.row === row ? capital(dotted(one.column, label(one.reason))) : [])).join('. '),
      answers: [skip(row)],
    })),
    ...plan.memory.kept.map((line) => ({
      key: `kept ${line.row} ${line.id}`,
      answered: true,
      who: line.who,
      says: t('portal.keeps', { what: line.changes.map((one) => `${name(one)} ${value(one, one.ours)}`).join(', ') }),
      answers: [askAgain(line.code)],
    })),
    ...plan.memory.skipped.map(({ row, code, who, key }) => ({
      key: `skipped ${row}`,
      answered: true,
      who: who || rowName(row),
      says: t('portal.skipped'),
      hint: code,
      answers: [askAgain(key, row)],
    })),
    ...plan.reach.gone.map(({ code, who }) => ({
      key: `gone ${code}`,
      answered: true,
      who,
      says: t('portal.isGone'),
      hint: code,
      answers: [askAgain(code)],
    })),
  ]
}

function useOfficerQuestions(view: ListView): Question[] {
  const { t, label } = useWords(portalTexts)
  const { plan, steps } = view
  const staff = codesOf(view, officerField).map((item) => ({ id: item.code, name: label(item.label) }))
  const choices = [...staff, { id: '', name: t('portal.nobody') }]
  const meaning = (officer: string) =>
    officer === ''
      ? `${t('portal.nobody')}.`
      : t('portal.isOfficer', { name: staff.find(({ id }) => id === officer)?.name ?? officer })
  return plan.memory.officers.map(({ text, rows, officer, proposed }) => {
    const answer = ({ id, name }: (typeof choices)[number]) => ({
      label: name,
      run: () => steps.answer({ officers: { ...steps.answers.officers, [text]: id } }),
    })
    const likeliest = staff.find(({ id }) => id === proposed)
    return {
      key: `officer ${text}`,
      who: text,
      answered: officer !== undefined,
      says: officer === undefined ? t('portal.whichOfficer') : meaning(officer),
      hint: t('portal.rowsWithName', { n: rows }),
      answers: [officer === undefined && likeliest && answer(likeliest)],
      others: choices.map(answer),
    }
  })
}

/** A procedure's name that is longer is given in full beside its question. */
const longName = 44

function useNameQuestions({ plan, steps, ask }: ListView): Question[] {
  const { t } = useWords(portalTexts)
  const { decisions } = steps
  return plan.names.map(({ text, proposals, stored, closed, ...name }) => {
    const mean = (code: string) => () =>
      steps.decide({ ...decisions, meanings: { ...decisions.meanings, [text]: code } })
    const offered = proposals.map(({ code, name: said }) => ({ code, label: `${code} · ${procedureText(said)}` }))
    const meant = decisions.meanings[text] ?? name.code
    const meaning = offered.find(({ code }) => code === meant)?.label ?? (meant || t('portal.keepName'))
    return {
      key: `name ${text}`,
      who: shortened(text, longName),
      // A name that only earlier lists have doubts no row of this one, so it waits among the answers.
      answered: meant !== undefined || name.new === 0,
      says: meant === undefined ? t('portal.whichProcedure') : `${meaning}.`,
      hint: dotted(
        t('portal.named', { count: name.new + stored }),
        closed !== undefined && t('portal.closedStay', { n: closed }),
        text.length > longName && text,
      ),
      others: [
        ...offered.map(({ code, label }) => ({ label, run: mean(code) })),
        { label: t('portal.searchName'), run: () => ask({ about: 'procedure', text }) },
        { label: t('portal.keepName'), run: mean('') },
      ],
    }
  })
}
