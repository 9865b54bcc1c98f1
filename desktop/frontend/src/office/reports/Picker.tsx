// What one table, row, column or cell of a template counts, with the number that this gives.
import { Button, NativeSelect, Select } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { Note } from '../../base/ui/Note'
import css from './reports.module.css'
import { changedTie, withType } from './useTying'
import type { ReportCell, ReportLine, ReportTying, Tie, TieCondition, TieField, TieRegister } from './calls'
import { withSeparators } from './queries'
import { reportsTexts } from './texts'

type Props = {
  line: ReportLine
  /** The register of the line's table. */
  inherited: string | undefined
  tying: ReportTying
  /** Those of the line's cells whose other lines are confirmed. */
  cells: ReportCell[]
  counting: boolean
  onChange: (tie: Tie) => void
  onConfirm: (tie: Tie) => void
  onClose: () => void
  /** Stands under the line's name. */
  children: ReactNode
}

const types = ['count', 'amount', 'rate', 'yesno', 'choice', 'text', 'moment', 'fixed'] as const
const stages = ['received', 'carried', 'load', 'done', 'open', 'all'] as const
const timings = ['early', 'on_day', 'in_time', 'late'] as const
const periods = ['year', 'previous', 'last_year'] as const

export function Picker({ line, inherited, tying, cells, counting, onChange, onConfirm, onClose, children }: Props) {
  const { t, label } = useWords(reportsTexts)
  const { tie, axis } = line
  const edit: Edit = (change) => onChange(changedTie(tie, { ...change, confirmed: false, edited: true }))
  const inTable = axis === 'cell' && line.table !== undefined
  const follows = inTable && !tie.hand && tie.register === undefined && tie.figure === undefined
  const register = tying.registers.find(({ id }) => id === (tie.register ?? (axis === 'table' ? '' : inherited)))
  const shows = line.shape === 'list' && axis !== 'table'
  // A proposal to type by hand shows what was understood, so that one more choice makes it count.
  const open = !tie.hand || (register !== undefined && line.waits && !tie.edited)
  const selects = open && !follows && !shows && tie.figure === undefined && tie.shows === undefined
  const obstacle = cells.find(({ input }) => input?.tie?.obstacle)?.input
  return (
    <Form
      className={`${css.form} ${css.picker}`}
      aria-label={t('reports.tie.title')}
      submitLabel={null}
      onSubmit={() => onConfirm(changedTie(tie, { confirmed: !follows }))}
    >
      <div aria-live="polite">
        <small>{t(`reports.tie.axis.${axis}`)}</small>
        <h2>{line.name}</h2>
      </div>
      {children}
      <output className={css.result} aria-busy={counting}>
        <b>{tie.hand ? '✎' : withSeparators(line.trial ?? '–')}</b>
        <span>{tie.hand ? t('reports.tie.hand') : line.counts ? label(line.counts) : t('reports.tie.combined')}</span>
      </output>
      <div className={css.pair}>
        <Button type="submit">{t('reports.tie.confirm')}</Button>
        <Button variant="default" onClick={onClose}>
          {t('reports.tie.close')}
        </Button>
      </div>
      {!tie.hand && obstacle?.tie?.obstacle && (
        <Note tone="wait">{t('reports.tie.obstacle', { cell: obstacle.name, why: label(obstacle.tie.obstacle) })}</Note>
      )}
      <div className={css.pair}>
        {shows ? (
          <Shown tie={tie} register={register} edit={edit} />
        ) : (
          <Origin line={line} inherited={inherited} tying={tying} edit={edit} />
        )}
        {axis !== 'table' && (
          <Choice
            label={t('reports.tie.type')}
            none={line.types.map((type) => t(`reports.type.${type}`)).join(', ') || t('reports.type.fixed')}
            value={tie.type}
            options={types.map((type) => [type, t(`reports.type.${type}`)])}
            onChange={(type) => onChange(withType(tie, type))}
          />
        )}
      </div>
      {!tie.hand && tie.figure !== undefined && (
        <Select
          label={t('reports.tie.figure')}
          searchable
          allowDeselect={false}
          value={tie.figure}
          data={tying.figures.map((figure) => ({ value: figure.code, label: label(figure.label) }))}
          onChange={(figure) => figure !== null && edit({ figure })}
        />
      )}
      {selects && <Selection line={line} register={register} edit={(change) => edit({ ...change, hand: false })} />}
    </Form>
  )
}

type Edit = (change: Parameters<typeof changedTie>[1]) => void

type ChoiceProps<Value> = {
  label: string
  /** What it means to choose nothing. */
  none?: string | undefined
  value: Value | undefined
  options: (readonly [Value, string])[]
  onChange: (value: Value | '') => void
}

function Choice<Value extends string>({ label, none, value, options, onChange }: ChoiceProps<Value>) {
  const data = [...(none === undefined ? [] : [['', none] as const]), ...options]
  return (
    <NativeSelect
      label={label}
      value={value ?? ''}
      data={data.map(([code, text]) => ({ value: code, label: text }))}
      onChange={(event) => onChange(event.currentTarget.value as Value | '')}
    />
  )
}

const byHand = ':hand'
const byFigure = ':figure'
const noFields = { where: undefined, date: '', sum: '', shows: '', figure: '' } as const
const noSelection = { ...noFields, stage: '', timing: '', period: '', percent: false } as const

function Origin({ line, inherited, tying, edit }: Pick<Props, 'line' | 'inherited' | 'tying'> & { edit: Edit }) {
  const { t, label } = useWords(reportsTexts)
  const { tie, axis } = line
  const own = tying.registers.find(({ id }) => id === inherited)
  const nones = {
    table: t('reports.tie.byLines'),
    cell: line.table === undefined ? '' : t('reports.tie.byLines'),
    row: own ? t('reports.tie.tables', { register: label(own.label) }) : t('reports.tie.columns'),
    column: own ? t('reports.tie.tables', { register: label(own.label) }) : t('reports.tie.rows'),
  }
  const choose = (value: string) => {
    if (value === byHand) return edit({ hand: true })
    if (value === byFigure) return edit({ ...noSelection, hand: false, register: '', figure: tying.figures[0]?.code })
    const stays = (value || inherited) === (tie.register ?? inherited) || (tie.register ?? inherited) === undefined
    const staged = tying.registers.find(({ id }) => id === (value || inherited))?.staged !== false
    edit({
      ...(stays ? { figure: '' } : noFields),
      ...(!staged && !stays && noSelection),
      hand: false,
      register: value,
    })
  }
  return (
    <Choice
      label={t('reports.tie.origin')}
      none={nones[axis]}
      value={tie.hand ? byHand : tie.figure === undefined ? tie.register : byFigure}
      options={[
        [byHand, t('reports.tie.hand')],
        ...tying.registers.map(({ id, label: name }) => [id, label(name)] as const),
        ...(axis === 'table' || line.shape !== 'fixed' ? [] : [[byFigure, t('reports.tie.aFigure')] as const]),
      ]}
      onChange={choose}
    />
  )
}

type Part = { register: TieRegister | undefined; edit: Edit }

function Shown({ tie, register, edit }: Part & { tie: Tie }) {
  const { t, label } = useWords(reportsTexts)
  const fields = register?.fields.filter(({ words }) => words !== true) ?? []
  return (
    <Choice
      label={t('reports.tie.shows')}
      none={t('reports.tie.hand')}
      value={tie.hand ? '' : tie.shows}
      options={fields.map((field) => [field.name, label(field.label)])}
      onChange={(shows) => edit({ shows, hand: shows === '' })}
    />
  )
}

const dated = 'date:'
const share = ':percent'

function Selection({ line: { tie, axis, shape }, register, edit }: Part & { line: ReportLine }) {
  const { t, label } = useWords(reportsTexts)
  const fields = (use: TieField['use']) => register?.fields.filter((field) => field.use === use) ?? []
  const where = tie.where ?? []
  const any = t('reports.tie.any')
  const setWhen = (value: string) =>
    edit(
      value.startsWith(dated)
        ? { stage: '', date: value.slice(dated.length) }
        : { stage: stages.find((stage) => stage === value), date: '' },
    )
  return (
    <>
      <div className={css.pair}>
        <Choice
          label={t('reports.tie.when')}
          none={any}
          value={tie.date === undefined ? tie.stage : dated + tie.date}
          options={[
            ...(register?.staged === false ? [] : stages.map((id) => [id, t(`reports.tie.stage.${id}`)] as const)),
            ...fields('date').map(
              (field) => [dated + field.name, t('reports.tie.dated', { field: label(field.label) })] as const,
            ),
          ]}
          onChange={setWhen}
        />
        {register?.timed !== false && (
          <Choice
            label={t('reports.tie.deadline')}
            none={any}
            value={tie.timing}
            options={timings.map((timing) => [timing, t(`reports.tie.timing.${timing}`)])}
            onChange={(timing) => edit({ timing })}
          />
        )}
        <Choice
          label={t('reports.tie.span')}
          none={t('reports.tie.period.own')}
          value={tie.period}
          options={periods.map((period) => [period, t(`reports.tie.period.${period}`)])}
          onChange={(period) => edit({ period })}
        />
        {shape !== 'list' && (
          <Choice
            label={t('reports.tie.measure')}
            none={t('reports.tie.count')}
            value={tie.percent ? share : tie.sum}
            options={[
              ...fields('number').map(
                (field) => [field.name, t('reports.tie.sum', { field: label(field.label) })] as const,
              ),
              ...(axis === 'table' ? [] : [[share, t('reports.tie.percent')] as const]),
            ]}
            onChange={(value) => edit({ percent: value === share, sum: value === share ? '' : value })}
          />
        )}
      </div>
      {where.map((condition, i) => (
        <Condition
          key={`${tie.line} ${i}`}
          condition={condition}
          field={register?.fields.find(({ name }) => name === condition.field)}
          hasNeighbours={axis === 'row' || axis === 'column'}
          onChange={(changed) => edit({ where: where.flatMap((old, k) => (k === i ? (changed ?? []) : old)) })}
        />
      ))}
      {fields('choice').length > 0 && (
        <Choice
          label={t('reports.tie.filter')}
          none={t('reports.tie.addFilter')}
          value=""
          options={fields('choice').map((field) => [field.name, label(field.label)])}
          onChange={(field) => field !== '' && edit({ where: [...where, { field }] })}
        />
      )}
    </>
  )
}

type ConditionProps = {
  condition: TieCondition
  field: TieField | undefined
  hasNeighbours: boolean
  /** Null removes the condition. */
  onChange: (condition: TieCondition | null) => void
}

/** Stands for the empty code, which the list of choices can't hold. */
const missing = '∅'

function Condition({ condition, field, hasNeighbours, onChange }: ConditionProps) {
  const { t, label } = useWords(reportsTexts)
  const [search, setSearch] = useState('')
  const name = field ? label(field.label) : condition.field
  const codes = condition.codes ?? []
  const known = new Map(field?.choices?.map((choice) => [choice.code, label(choice.label)]))
  const typed = field?.open === true && search.trim() !== '' ? [search.trim()] : []
  // While she types, the shortest match comes first, so that Enter takes "đất đai" and not "tài chính đất đai".
  const length = (code: string) => (search === '' ? 0 : (known.get(code) ?? code).length)
  const offered = new Set([...[...known.keys()].toSorted((a, b) => length(a) - length(b)), ...codes, ...typed])
  return (
    <div className={css.condition}>
      <Choice
        label={name}
        none={t(field?.words ? 'reports.tie.contains' : 'reports.tie.is')}
        value={condition.rest ? 'rest' : condition.not ? 'not' : ''}
        options={[
          ['not', t('reports.tie.isNot')],
          ...(hasNeighbours ? [['rest', t('reports.tie.rest')] as const] : []),
        ]}
        onChange={(how) =>
          onChange({ field: condition.field, ...(how === 'rest' ? { rest: true } : { codes, not: how === 'not' }) })
        }
      />
      <Button variant="subtle" aria-label={t('reports.tie.removeFilter', { name })} onClick={() => onChange(null)}>
        {t('reports.tie.remove')}
      </Button>
      {!condition.rest && (
        <ManyChoices
          aria-label={t('reports.tie.values', { name })}
          placeholder={codes.length === 0 ? t('reports.tie.chooseValues') : ''}
          hidePickedOptions
          searchValue={search}
          onSearchChange={setSearch}
          value={codes.map((code) => code || missing)}
          data={[...offered].map((code) => ({ value: code || missing, label: known.get(code) ?? code }))}
          onChange={(values) => onChange({ ...condition, codes: values.map((code) => (code === missing ? '' : code)) })}
        />
      )}
    </div>
  )
}
