// What the office's copy of its households says that somebody should do.
import { Button } from '@mantine/core'
import { useRef, useState, type ReactNode } from 'react'
import { useRights, useSchema } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { DuplicatesCard } from '../duplicates/DuplicatesCard'
import { useDuplicates } from '../duplicates/queries'
import { showCount } from '../../../base/format/number'
import { showDate, showMonth } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { useLacksProtection } from '../../../machine/keys/protection/notices'
import { Note } from '../../../base/ui/Note'
import { Loaded, Page } from '../../../base/ui/Page'
import { Reading } from '../../../base/ui/Reading'
import { TabBar } from '../../../base/ui/Tabs'
import { folded } from '../../../base/format/fold'
import { dotted } from '../../../base/format/text'
import { SearchBox } from '../../../feature/list/SearchBox'
import { HouseholdTabs } from '../households/HouseholdTabs'
import { FoundPeople } from './FoundPeople'
import { countPeople, inLists, useFindings, waitingIn, type List } from './findings'
import { FindingsCard } from './FindingsCard'
import { AskTheHeads, HamletChoice } from './Hamlets'
import css from '../households/households.module.css'
import { LifeEvents } from '../residents/LifeEvents'
import { showListDates } from '../residents/residents'
import { useSeesResidents } from '../households/rights'
import { useFindingRows } from './useFindingRows'
import type { Findings } from './calls'
import { householdListsPaths } from '../households/lists/paths'
import { protectionFirstTexts } from '../../../machine/keys/protection/texts.first'
import { residentsTexts } from '../residents/texts'
import { benefitsTexts } from './texts'

export function HouseholdsPage() {
  const { t } = useWords(protectionFirstTexts, benefitsTexts)
  const { may, known } = useRights()
  const seesResidents = useSeesResidents()
  const lacksProtection = useLacksProtection()
  const title = t('benefits.menu')
  if (!known || lacksProtection === undefined)
    return (
      <Page title={title}>
        <Reading />
      </Page>
    )
  if (lacksProtection)
    return (
      <Page title={title}>
        <Note tone="wait">
          <p>
            {t('benefits.unprotected')}{' '}
            {may('manage') ? (
              <Link to={paths.setting('keys')}>{t('protect.protect')}</Link>
            ) : (
              t('protect.tellAdministrator')
            )}
          </p>
        </Note>
      </Page>
    )
  if (!seesResidents) return <Page title={title} lead={t('benefits.noRight')} />
  return <FindingsPage />
}

function FindingsPage() {
  const { t } = useWords(benefitsTexts)
  const writes = useRights().may('write')
  const schema = useSchema().data
  const findings = useFindings()
  const hasList = findings.data?.has_list === true
  const importButton = writes && (
    <Button variant={hasList ? 'default' : 'filled'} component={Link} to={householdListsPaths.householdsImport}>
      {t(hasList ? 'benefits.import' : 'benefits.importFirst')}
    </Button>
  )
  const [text, setText] = useState('')
  const rows = useRef<HTMLDivElement>(null)
  const draw = (found: Findings) => {
    if (!found.has_list) return <Note tone="plain">{t('benefits.noList')}</Note>
    return schema === undefined ? <Reading /> : <Lists schema={schema} found={found} text={text.trim()} />
  }
  return (
    <Page
      title={t('benefits.menu')}
      width="full"
      search={
        <SearchBox
          text={text}
          onText={setText}
          toRows={() => rows.current?.querySelector<HTMLElement>('th a')?.focus()}
        />
      }
      actions={findings.data !== undefined && importButton}
    >
      <TabBar>
        <HouseholdTabs chosen="review" text={text} />
      </TabBar>
      {findings.data?.has_list === true && <Source found={findings.data} />}
      <div ref={rows}>
        <Loaded query={findings}>{draw}</Loaded>
      </div>
    </Page>
  )
}

function Source({ found }: { found: Findings }) {
  const { t, language } = useWords(benefitsTexts, residentsTexts)
  const { source } = found
  const listDates = showListDates(t, found.list_date, found.list_latest)
  const paymentDates = showListDates(t, found.payment_date, found.payment_latest)
  const sizes = [
    t('benefits.households', { n: showCount(found.households, language) }),
    t('benefits.people', { n: showCount(found.people, language) }),
  ]
  return (
    <p className={css.quiet}>
      {source === '' ? t('benefits.typedList') : t('benefits.source', { source, date: listDates })}{' '}
      {dotted(sizes.join(', '), found.has_payments && t('benefits.paymentList', { date: paymentDates }))}
    </p>
  )
}

/** With a `text`, it has the review's rows about those names, and then whom the whole list has. */
function Lists({ schema, found, text }: { schema: Schema; found: Findings; text: string }) {
  const { t, language } = useWords(benefitsTexts)
  const { rowOf, dialogs } = useFindingRows(schema, found)
  const [chosen, choose] = useState<string | null>(null)
  // The hamlets count what the menu counts. It leaves out duplicates, which cost too much to look for on every page.
  const withPairs = Object.keys(useDuplicates('residents').data?.by_hamlet ?? {})
  const todo = [
    ...waitingIn(found.findings).map(({ hamlet: code }) => ({ hamlet: code, counts: true })),
    ...withPairs.map((code) => ({ hamlet: code, counts: false })),
  ]
  // Once a hamlet's last row is done, the whole commune is shown again.
  const hamlet = todo.some((row) => row.hamlet === chosen) ? chosen : null
  const unmatched = found.unmatched ?? []
  const words = folded(text).split(/\s+/)
  const findings = [...found.findings, ...unmatched].filter((finding) =>
    text === ''
      ? hamlet === null || finding.hamlet === hamlet
      : words.every((word) => folded(finding.name).includes(word)),
  )
  const card = (list: List, aside?: ReactNode, first?: number) => {
    const own = inLists(findings, list)
    const name = list === 'due' && !found.has_payments ? 'oldEnough' : list
    const title = t(`benefits.list.${name}`, { n: list === 'unmatched' ? own.length : countPeople(own) })
    return (
      <FindingsCard title={title} aside={aside} rows={own.map(rowOf)} first={text === '' ? (first ?? 3) : own.length} />
    )
  }
  const deadline = (
    <span className={css.urgent}>
      {t(found.today < found.payments_due ? 'benefits.listDue' : 'benefits.listWasDue', {
        month: showMonth(found.next_month),
        day: showDate(found.payments_due).slice(0, 5),
      })}
    </span>
  )
  return (
    <div className={css.columns}>
      <div className={css.column}>
        {text === '' && todo.length > 0 && <HamletChoice schema={schema} rows={todo} chosen={hamlet} choose={choose} />}
        {found.partial === true && <Note tone="wait">{t('benefits.partial')}</Note>}
        {!found.has_payments && <Note tone="wait">{t('benefits.noPayments')}</Note>}
        {text === '' && todo.length + unmatched.length === 0 && <Note tone="plain">{t('benefits.nothing')}</Note>}
        {card('wrong')}
        {card('due', t('benefits.amount', { amount: showCount(found.amount, language) }))}
        {card('gone', deadline)}
        {card('twice', deadline)}
        {card('saidDead')}
        {card('unmatched', t('benefits.unmatchedHint'))}
        {text === '' && <LifeEvents />}
        {text === '' && <DuplicatesCard hamlet={hamlet} />}
        {card('inHand')}
        {card('maybePaid', t('benefits.maybePaidHint'), 0)}
        {card('decided', t('benefits.decidedHint'), 0)}
        {text !== '' && <FoundPeople text={text} />}
      </div>
      {text === '' && (
        <div className={css.column}>
          <AskTheHeads schema={schema} found={found} findings={findings} />
          <p className={css.quiet}>{t('benefits.proposes')}</p>
          {found.round === 0 && <p className={css.quiet}>{t('benefits.noRound')}</p>}
          {found.undated > 0 && <p className={css.quiet}>{t('benefits.undated', { n: found.undated })}</p>}
        </div>
      )}
      {dialogs}
    </div>
  )
}
