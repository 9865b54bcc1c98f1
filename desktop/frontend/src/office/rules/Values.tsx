// The values of one register of the settings, a row for each.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useApi } from '../../base/api/queries'
import type { CollectionProps } from '../../base/api/types'
import { chosenDraft } from '../../base/drafts/choice'
import { draftsKey } from '../../base/drafts/useKeptDraft'
import { useWords } from '../../base/i18n'
import { Dialog, DialogSubject } from '../../base/ui/Dialog'

import { Card } from '../../base/ui/Page'
import { Link, paths } from '../../base/ui/router'
import { SourceMark } from '../../base/ui/SourceMark'
import { Table, type Column } from '../../base/ui/Table'
import asksCss from '../../server/requests/asks.module.css'
import { rulesCalls, type Setting, type SettingValue } from './calls'
import { ChangeDialog, DropDialog, rowOf, type Change } from './ChangeDialog'
import { rulesPaths } from './paths'
import css from './setting.module.css'
import { rulesTexts } from './texts'
import { useChanging } from './useChanging'
import { reminders, useValueWords } from './useValueWords'
import { WordingExample } from './WordingExample'

type Props = CollectionProps & { setting: Setting }

const termSections = { finish: ['GioXong', 'GioKhan'], remind: reminders, accept: ['GioNhan'] } as const

/** The widths of the name and the value, where the usual ones don't suit. */
const widths: Record<string, [string, string] | undefined> = {
  office: ['30%', '42%'],
  terms: ['30%', '30%'],
  office_hours: ['22%', '36%'],
  pension_rules: ['40%', '24%'],
  score_rules: ['48%', '14%'],
  slip_forms: ['52%', '17%'],
  targets: ['50%', '12%'],
}

const keyOf = ({ about, field, from }: SettingValue) => JSON.stringify([about, field, from])

export function Values({ setting, ...pack }: Props) {
  const { collection } = pack
  const { t, label } = useWords(rulesTexts)
  const words = useValueWords(pack)
  const { atServer, mayChange, beginRule } = useChanging(collection)
  const [change, setChange] = useState<Change | null>(null)
  const [dropped, setDropped] = useState<SettingValue | null>(null)
  const api = useApi(rulesCalls)
  const ofSlips = collection.id === 'slip_forms'
  const builtIn = useQuery({ queryKey: ['records', 'rules'], queryFn: api.rules, enabled: ofSlips && mayChange }).data
  const isWording = collection.id === 'attestation_wordings'

  const begin = (of?: SettingValue) => {
    const text = ofSlips ? builtIn?.slips[of?.about['Phieu'] ?? ''] : undefined
    const own = of === undefined ? {} : { ...of.about, [of.field]: of.value ?? text ?? null }
    if (atServer) return beginRule(collection.id === 'office_hours' ? {} : own)
    const added = collection.id === 'terms' ? t('inForce.addException') : label(collection.label)
    const title = of === undefined ? added : words.name(of)
    setChange({ title, of, whole: setting.whole, initial: setting.whole ? {} : own })
  }
  const mayBegin = mayChange && !atServer && (!ofSlips || builtIn !== undefined)
  useChosenDraft(collection.id, mayBegin, setting.values, begin)
  const changeButton = (of: SettingValue) =>
    mayChange && (
      <Button
        variant="default"
        disabled={ofSlips && builtIn === undefined}
        aria-label={t('inForce.changeOf', { name: words.name(of) })}
        onClick={() => begin(of)}
      >
        {t('inForce.change')}
      </Button>
    )
  const who = (of: SettingValue) => (
    <span className={css.who}>
      {of.record === undefined ? (
        (collection.single !== true || of.value !== null) && words.who(of)
      ) : (
        <Link to={paths.record(collection.id, of.record)}>{words.who(of)}</Link>
      )}
      {of.record !== undefined && mayChange && collection.single !== true && (
        <>
          {' · '}
          <button
            type="button"
            aria-label={t('inForce.dropOf', { name: words.name(of) })}
            onClick={() => setDropped(of)}
          >
            {t('inForce.drop')}
          </button>
        </>
      )}
    </span>
  )
  const value = (of: SettingValue) => {
    if (ofSlips) return <SlipExample title={words.name(of)} slip={of.slip} />
    const text = words.value(of)
    return text === null ? <span className={css.who}>{t('inForce.notSet')}</span> : <b>{text}</b>
  }
  const [nameWidth, valueWidth] = widths[collection.id] ?? ['36%', '26%']
  const columns = (changes: boolean): Column<SettingValue>[] => [
    { id: 'name', header: t('inForce.what'), width: nameWidth, value: words.name },
    { id: 'value', header: t('inForce.value'), width: valueWidth, cell: value },
    { id: 'who', header: t('inForce.who'), cell: who },
    { id: 'change', header: '', kind: 'actions', cell: (of) => changes && changeButton(of) },
  ]
  const draw = (values: SettingValue[], title?: string, changes = true, aside?: ReactNode) =>
    isWording ? (
      values.map((of) => (
        <Card
          key={keyOf(of)}
          title={words.name(of)}
          aside={
            <span className={css.aside}>
              {who(of)} {changes && changeButton(of)}
            </span>
          }
        >
          <WordingExample schema={pack.schema} field={of.field} wording={String(of.value ?? '')} />
        </Card>
      ))
    ) : (
      <Rows
        key={title}
        title={title}
        aside={aside}
        values={values}
        columns={columns(changes)}
        foldsDefaults={changes}
      />
    )
  const add = (label: string) =>
    mayChange && (
      <Button variant="subtle" onClick={() => begin()}>
        {label}
      </Button>
    )
  const ofTerms = (id: keyof typeof termSections) =>
    draw(
      setting.values.filter(({ field }) => termSections[id].some((name) => name === field)),
      t(`inForce.section.${id}`),
      true,
      id === 'finish' && add(t('inForce.addException')),
    )
  const current = () => {
    if (collection.id === 'terms') return (['finish', 'remind', 'accept'] as const).map(ofTerms)
    if (collection.id === 'targets') return draw(setting.values, t('inForce.value'), true, add(t('inForce.add')))
    return draw(setting.values)
  }
  return (
    <>
      {current()}
      {setting.coming.length > 0 && draw(setting.coming, t('inForce.coming'), false)}
      <Foot {...pack} values={setting.values} />
      {change !== null && (
        <DialogSubject value={collection.single === true || ofSlips || isWording ? '' : label(collection.label)}>
          <ChangeDialog {...pack} {...change} close={() => setChange(null)} />
        </DialogSubject>
      )}
      {dropped?.record !== undefined && (
        <DropDialog
          {...pack}
          record={dropped.record}
          values={[...setting.values, ...setting.coming].filter(({ record }) => record === dropped.record)}
          close={() => setDropped(null)}
        />
      )}
    </>
  )
}

/** Opens the dialog of the draft that was chosen on the first page. */
function useChosenDraft(register: string, isReady: boolean, values: SettingValue[], open: (of?: SettingValue) => void) {
  const api = useApi()
  const [key, setKey] = useState(chosenDraft)
  const enabled = isReady && key?.startsWith(`record.${register}.`) === true
  const { data } = useQuery({ queryKey: draftsKey, queryFn: api.drafts, enabled, gcTime: 0 })
  const row: unknown = data?.find((draft) => draft.key === key)?.form.file
  if (!enabled || row === undefined) return
  setKey(null)
  const of = values.find((one) => rowOf(one) === row)
  if (of !== undefined || row === rowOf(undefined)) open(of)
}

type RowsProps = {
  title: string | undefined
  aside: ReactNode
  values: SettingValue[]
  columns: Column<SettingValue>[]
  foldsDefaults: boolean
}

/** The built-in terms of single categories are many, so they wait behind a link. What somebody has set never does. */
function Rows({ title, aside, values, columns, foldsDefaults }: RowsProps) {
  const { t } = useWords(rulesTexts)
  const [folded, setFolded] = useState(foldsDefaults)
  const isRare = ({ by, about }: SettingValue) => by === 'default' && 'LinhVuc' in about
  const rare = values.filter(isRare)
  const more: ReactNode = rare.length > 0 && folded && (
    <button type="button" className={css.link} onClick={() => setFolded(false)}>
      {t('inForce.exceptions', { n: rare.length })}
    </button>
  )
  if (values.length === 0) return null
  return (
    <Card flush title={title} aside={aside}>
      <Table
        hideHeader
        className={css.rows}
        label={title ?? t('inForce.value')}
        columns={columns}
        rows={folded ? values.filter((of) => !isRare(of)) : values}
        rowKey={keyOf}
        footer={more}
      />
    </Card>
  )
}

function SlipExample({ title, slip }: { title: string; slip: string | undefined }) {
  const { t } = useWords(rulesTexts)
  const [opened, setOpened] = useState(false)
  if (slip === undefined) return t('inForce.noSlip')
  return (
    <>
      <button type="button" className={css.link} onClick={() => setOpened(true)}>
        {t('inForce.showSlip')}
      </button>
      <Dialog size="xl" opened={opened} onClose={() => setOpened(false)} title={title}>
        <iframe className={asksCss.slip} title={t('inForce.example')} sandbox="" srcDoc={slip} />
      </Dialog>
    </>
  )
}

/** The texts on which the values rest, and the way to every change that was made. */
function Foot({ collection, values }: CollectionProps & { values: SettingValue[] }) {
  const { t, language } = useWords(rulesTexts)
  const { atServer } = useChanging(collection)
  const hasDefaults = values.some(({ by }) => by === 'default')
  const given = values.map(({ basis }) => basis)
  const bases = [...new Set([...given, hasDefaults && language === 'vi' ? collection.source : ''])].filter(Boolean)
  if (collection.single === true) return null
  return (
    <div className={css.foot}>
      {bases.length > 0 && (
        <details>
          <summary>
            {t('inForce.sources')} {hasDefaults && <SourceMark source="" confidence={collection.confidence} />}
          </summary>
          {bases.map((basis) => (
            <p key={basis}>{basis}</p>
          ))}
        </details>
      )}
      <Link to={atServer ? rulesPaths.rules : rulesPaths.records(collection.id)}>
        {t(atServer ? 'inForce.sent' : 'inForce.records')}
      </Link>
    </div>
  )
}
