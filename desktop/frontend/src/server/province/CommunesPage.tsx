// Where a province invites its communes, sees who has joined, and certifies who waits.
import { Button, NumberInput, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput } from '../../base/ui/literal'
import { Tabs } from '../../base/ui/Tabs'
import { useApi, useWrite } from '../../base/api/queries'
import { Link, navigate, paths } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { folded } from '../../base/format/fold'
import { showDay } from '../../base/format/time'
import { useWords, type Translate } from '../../base/i18n'
import { withPracticeMark } from '../../base/ui/PracticeMark'
import { printHtml } from '../../base/ui/print'
import { saveFile } from '../../base/ui/saveFile'
import dialog from '../../base/ui/dialog.module.css'
import { FormDialog } from '../../base/ui/Form'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { dotted } from '../../base/format/text'
import { Certify } from './Certify'
import { machinesOf } from './machinesOf'
import css from './province.module.css'
import { type ProvinceCommune, type ProvinceCommunes, provinceCalls } from './calls'
import { handbackPaths } from './restore/paths'
import { provinceTexts } from './texts'

const isUdp = (port: string) => port.startsWith('udp/')

/** Who joins while the page is open shows within seconds. */
const lookMs = 3_000

export function CommunesPage() {
  const { t } = useWords(provinceTexts)
  const api = useApi(provinceCalls)
  const province = useQuery({ queryKey: ['province'], queryFn: api.province, refetchInterval: lookMs })
  return (
    <Page title={t('invite.title')} lead={t('invite.about')} query={province}>
      {(data) => <Communes province={data} />}
    </Page>
  )
}

type LettersOrder = { communes: string[]; invite?: { days: number; address: string }; asFile?: boolean }

/** Prints or saves the letters of some communes, or of all. With `invite` it makes new ones first. */
function useLetters() {
  const api = useApi(provinceCalls)
  return useWrite(['province'], async ({ communes, invite, asFile = false }: LettersOrder) => {
    const invited = invite === undefined ? communes : (await api.invite({ communes, ...invite })).communes
    const { html } = await api.letters(invited)
    if (asFile)
      saveFile(new Blob([withPracticeMark(html)], { type: 'text/html' }), `thu-moi-${communes[0] ?? 'cac-xa'}.html`)
    else printHtml(html)
  })
}

/** How long codes last unless the province says otherwise, in days. */
const thirty = 30

const shown = ['all', 'forgotten', 'waits', 'joined', 'invited', 'old', 'uninvited'] as const
type Shown = (typeof shown)[number]

/** A restored server has lost the invitation of an office that it has forgotten, so `uninvited` isn't true of it. */
const isOnlyForgotten = ({ state, forgotten }: ProvinceCommune) => forgotten === true && state === 'uninvited'

const heapOf = ({ state }: ProvinceCommune): Shown => (state === 'invited-anew' ? 'joined' : state)

function isIn(heap: Shown, commune: ProvinceCommune): boolean {
  if (heap === 'forgotten') return commune.forgotten === true
  return heap === 'all' || (heapOf(commune) === heap && !isOnlyForgotten(commune))
}

function Communes({ province }: { province: ProvinceCommunes }) {
  const { t } = useWords(provinceTexts)
  const [heap, setHeap] = useState<Shown>('all')
  const [typed, setTyped] = useState(() => new URLSearchParams(location.search).get('q') ?? '')
  const [address, setAddress] = useState(province.address)
  const [days, setDays] = useState(thirty)
  const [lost, setLost] = useState<ProvinceCommune | null>(null)
  const letters = useLetters()
  const atCentre = useAtCentre()
  const all = province.communes
  const size = (which: Shown) => all.filter((c) => isIn(which, c)).length
  const open = all.filter(({ state }) => state === 'uninvited' || state === 'old').length
  const held = all.filter(({ state }) => state === 'invited' || state === 'invited-anew').length
  const listed = all.filter((c) => isIn(heap, c) && folded(c.name).includes(folded(typed.trim())))
  const invite = (communes: string[]) => letters.mutate({ communes, invite: { days, address: address.trim() } })
  const columns: Column<ProvinceCommune>[] = [
    { id: 'name', header: t('figures.commune'), sortable: 'asc', value: ({ name }) => name },
    {
      id: 'state',
      header: t('asks.standing'),
      sortable: 'asc',
      value: (commune) => stateText(commune, t),
      detail: ({ others }) => others > 0 && <span className={css.copied}>{t('invite.copied', { n: others })}</span>,
    },
    {
      id: 'buttons',
      header: '',
      kind: 'actions',
      cell: (commune) => (
        <Buttons
          commune={commune}
          busy={letters.isPending}
          invite={() => invite([commune.code])}
          print={() => letters.mutate({ communes: [commune.code] })}
          save={atCentre ? undefined : () => letters.mutate({ communes: [commune.code], asFile: true })}
          lost={() => (atCentre ? setLost(commune) : navigate(machinesOf(commune.name)))}
        />
      ),
    },
  ]
  return (
    <>
      <Certify province={province} waits={size('waits')} />
      {letters.isError && <ProblemNote error={letters.error} />}
      <Card>
        <div className={css.form}>
          <LiteralInput
            className={css.address}
            label={t('invite.address')}
            description={t('invite.addressHint')}
            name="address"
            value={address}
            onChange={(e) => setAddress(e.currentTarget.value)}
          />
          <NumberInput
            className={css.days}
            label={t('invite.days')}
            name="days"
            min={1}
            max={365}
            suffix={` ${t('invite.unit')}`}
            clampBehavior="strict"
            value={days}
            onChange={(n) => setDays(Number(n) || thirty)}
          />
          {open > 0 && (
            <Button disabled={letters.isPending} onClick={() => invite([])}>
              {t('invite.all', { n: open })}
            </Button>
          )}
          {held > 0 && (
            <Button variant="default" disabled={letters.isPending} onClick={() => letters.mutate({ communes: [] })}>
              {t('invite.print', { n: held })}
            </Button>
          )}
        </div>
        <p className={css.soft}>
          {t('invite.firewall', { ports: province.ports.filter((port) => !isUdp(port)).join(', ') })}
          {province.ports.filter(isUdp).map((port) => ` ${t('invite.thinPort', { port })}`)}
        </p>
      </Card>
      <div className={css.bar}>
        <TextInput
          aria-label={t('invite.find')}
          placeholder={t('invite.find')}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
        <Tabs
          name={t('invite.title')}
          options={shown.filter((value) => value === 'all' || value === heap || size(value) > 0)}
          chosen={heap}
          words={(value) => t(`invite.count.${value}`)}
          count={size}
          choose={setHeap}
        />
      </div>
      <Table
        exportable
        label={t('invite.title')}
        columns={columns}
        rows={listed}
        empty={t('invite.nothing')}
        rowKey={({ code }) => code}
        rowProps={({ code, state }) => ({ 'data-commune': code, 'data-state': state })}
      />
      {lost !== null && (
        <FormDialog
          title={t('invite.lostTitle', { name: lost.name })}
          onClose={() => setLost(null)}
          submitLabel={t('invite.lostMake')}
          onSubmit={() => {
            invite([lost.code])
            setLost(null)
          }}
        >
          <div className={dialog.words}>
            <p>
              <Link to={paths.setting('lost')}>{t('lost.first')}</Link>. {t('invite.lostIntro')}
            </p>
            <ol>
              <li>{t('invite.lostBackup')}</li>
              <li>{t('invite.lostNew')}</li>
            </ol>
            <p>{t('invite.lostStill')}</p>
          </div>
        </FormDialog>
      )}
    </>
  )
}

function stateText(commune: ProvinceCommune, t: Translate<typeof provinceTexts>): string {
  const { state, until_ms, joined_ms, machine, forgotten } = commune
  const day = (ms: number | null) => (ms === null ? '' : showDay(ms))
  return dotted(
    !isOnlyForgotten(commune) && t(`invite.state.${state}`, { until: day(until_ms), joined: day(joined_ms), machine }),
    forgotten === true && t('invite.forgotten'),
  )
}

type ButtonsProps = {
  commune: ProvinceCommune
  busy: boolean
  invite: () => void
  print: () => void
  save: (() => void) | undefined
  lost: () => void
}

function Buttons({ commune, busy, invite, print, save, lost }: ButtonsProps) {
  const { t } = useWords(provinceTexts)
  const { state, name } = commune
  const button = (words: string, onClick: () => void) => (
    <Button variant="default" disabled={busy} onClick={onClick} aria-label={`${words}: ${name}`}>
      {words}
    </Button>
  )
  return (
    <>
      {commune.forgotten === true && button(t('invite.review'), () => navigate(handbackPaths.handedBack))}
      {(state === 'invited' || state === 'invited-anew') && button(t('invite.letter'), print)}
      {(state === 'invited' || state === 'invited-anew') && save !== undefined && button(t('invite.file'), save)}
      {(state === 'invited' || state === 'invited-anew') && button(t('invite.again'), invite)}
      {state === 'waits' && button(t('invite.refuse'), invite)}
      {(state === 'uninvited' || state === 'old') && button(t('invite.one'), invite)}
      {state === 'joined' && button(t('invite.lost'), lost)}
    </>
  )
}
