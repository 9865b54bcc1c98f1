// The node's time: the question while it is in doubt, and the way to correct it later.
import { Button, Checkbox, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { dayMs, inFull, isNoDay, officeOffsetMs, parseDateTime, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { Dialog } from '../../base/ui/Dialog'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { Link } from '../../base/ui/router'
import css from './clock.module.css'
import { type ClockState, timekeeperCalls } from './calls'
import { diagnosticsPaths } from '../../feature/doctor/paths'
import { calendarFirstTexts } from '../../office/dossiers/reception/calendar/texts.first'
import { timekeeperTexts } from './texts'

const minuteMs = 60_000
/** Two times that are this close are the same answer. */
const sameMs = 5 * minuteMs
/** A typed day that is further ahead than the longest holiday may be a slip of the hand. */
const farMs = 21 * dayMs
const sundayFirst = [7, 1, 2, 3, 4, 5, 6] as const

function useClock() {
  return useQuery({ queryKey: ['node', 'clock'], queryFn: useApi(timekeeperCalls).clock, refetchInterval: minuteMs })
    .data
}

/** Writes a day out with its weekday, by which a wrong year is easier to notice. */
function useLongDates() {
  const { t, language } = useWords(timekeeperTexts, calendarFirstTexts)
  const longDay = (ms: number) => {
    const date = new Date(ms + officeOffsetMs)
    return t('clock.day', {
      weekday: t(`hours.weekday${sundayFirst[date.getUTCDay()] ?? 7}`),
      day: date.getUTCDate(),
      month: date.toLocaleDateString('en', { month: language === 'en' ? 'long' : 'numeric', timeZone: 'UTC' }),
      year: date.getUTCFullYear(),
    })
  }
  return { longDay, longMoment: (ms: number) => `${showMoment(ms).slice(-5)}, ${longDay(ms)}` }
}

type Offer = { source: 'byNode' | 'byPeer' | 'bySystem' | 'byScreen'; ms: number }

/** The times that it may be, the likeliest first. */
function offersOf(clock: ClockState): Offer[] {
  const own: Offer[] = clock.lags === true ? [] : [{ source: 'byNode', ms: clock.now_ms }]
  const peer: Offer[] = clock.peer === undefined ? [] : [{ source: 'byPeer', ms: clock.peer.time_ms }]
  const system: Offer[] = [{ source: 'bySystem', ms: clock.system_ms }]
  const isSystems = (ms: number) => Math.abs(ms - clock.system_ms) < sameMs
  const all = peer.some(({ ms }) => isSystems(ms))
    ? [...peer, ...own]
    : [...(isSystems(clock.now_ms) ? system : own), ...peer, ...system]
  // A clock that was set by hand in a foreign zone displays the right hour, and means another.
  if (clock.zone_shift_ms !== undefined) all.push({ source: 'byScreen', ms: clock.system_ms + clock.zone_shift_ms })
  return all.filter(
    ({ ms }, i) => ms >= clock.earliest_ms && all.findIndex((other) => Math.abs(other.ms - ms) < sameMs) === i,
  )
}

/** Reads a typed time. It needs its year, since the node doesn't know which days are near. */
function readTyped(typed: string, nowMs: number): number | null {
  const iso = /\d{4}/.test(typed) ? parseDateTime(inFull(typed, true, nowMs)) : null
  return iso === null ? null : Date.parse(iso)
}

/** Stands before every page while the time is in doubt, and once for a foreign zone. Who can't answer is only told. */
export function ClockQuestion() {
  const { t } = useWords(timekeeperTexts)
  const clock = useClock()
  if (clock === undefined) return null
  const asks = clock.doubt !== undefined || clock.zone_shift_ms !== undefined
  if (asks && clock.may_set) return <ClockDialog clock={clock} />
  if (clock.doubt === undefined) return <Disagreement clock={clock} />
  return (
    <Alert tone="wait" urgency="clock">
      {t('clock.waits')}
    </Alert>
  )
}

/** The question isn't repeated, but a wrong answer must not go unnoticed while another machine knows better. */
function Disagreement({ clock: { peer, now_ms } }: { clock: ClockState }) {
  const { t } = useWords(timekeeperTexts)
  if (peer === undefined || Math.abs(peer.time_ms - now_ms) < 60 * minuteMs) return null
  return (
    <Alert tone="wait" urgency="clock">
      <p>
        {t('clock.differs', { now: showMoment(now_ms), peer: peer.name, other: showMoment(peer.time_ms) })}{' '}
        <Link to={diagnosticsPaths.machine}>{t('clock.title')}</Link>
      </p>
    </Alert>
  )
}

export function ClockCard() {
  const { t } = useWords(timekeeperTexts)
  const { longMoment } = useLongDates()
  const clock = useClock()
  const [correcting, setCorrecting] = useState(false)
  if (clock === undefined || clock.doubt !== undefined) return null
  const button = (
    <Button variant="default" size="compact-sm" onClick={() => setCorrecting(true)}>
      {t('clock.correct')}
    </Button>
  )
  return (
    <Card title={t('clock.title')} aside={clock.may_set && button}>
      <p>{longMoment(clock.now_ms)}</p>
      {Math.abs(clock.now_ms - clock.system_ms) > sameMs && (
        <p>{t('clock.corrected', { system: showMoment(clock.system_ms) })}</p>
      )}
      {correcting && <ClockDialog clock={clock} onClose={() => setCorrecting(false)} />}
    </Card>
  )
}

function ClockDialog({ clock, onClose }: { clock: ClockState; onClose?: () => void }) {
  const { t } = useWords(timekeeperTexts)
  const { longDay, longMoment } = useLongDates()
  const api = useApi(timekeeperCalls)
  const [typed, setTyped] = useState('')
  const [checkedMs, setCheckedMs] = useState<number | null>(null)
  const [tried, setTried] = useState(false)
  // Everything is read again afterwards, because most pages depend on the date.
  const answer = useWrite([], async (chosen: Offer | number) => {
    // An offer has aged since it was drawn. If it has changed altogether, she must see it again.
    const ms =
      typeof chosen === 'number'
        ? chosen
        : offersOf(await api.clock()).find((fresh) => Math.abs(fresh.ms - chosen.ms) < sameMs)?.ms
    if (ms === undefined) return
    await api.setClock(ms)
    setTyped('') // If the question comes back, a second Enter must not repeat the answer.
    setTried(false)
    onClose?.()
  })
  const offers = offersOf(clock)
  const day = offers[0] && longDay(offers[0].ms)
  const typedMs = readTyped(typed, clock.now_ms)
  const aheadMs = typedMs === null ? 0 : typedMs - clock.now_ms
  const facts = {
    system: showMoment(clock.system_ms),
    now: showMoment(clock.now_ms),
    days: Math.round((clock.system_ms - clock.now_ms) / dayMs),
    peer: clock.peer?.name ?? '',
    offices: clock.offices ?? 0,
  }
  const reason = clock.doubt === 'differs_from_peer' && facts.offices > 0 ? 'differs_from_offices' : clock.doubt
  return (
    <Dialog
      title={day === undefined ? t('clock.whatDay') : t('clock.isToday', { day })}
      onClose={() => onClose?.()}
      withCloseButton={false}
      closeOnClickOutside={false}
      size="lg"
      zIndex={300}
    >
      <Form
        submitLabel={t('clock.use')}
        submitProps={typed === '' && offers.length > 0 ? { variant: 'default' } : {}}
        mutation={answer}
        disabled={aheadMs > farMs && checkedMs !== typedMs}
        onSubmit={() => (typedMs === null ? setTried(true) : answer.mutate(typedMs))}
        onCancel={onClose}
      >
        {clock.zone_shift_ms !== undefined && <p>{t('clock.foreignZone')}</p>}
        <p>
          {reason !== undefined && t(`clock.${reason}`, facts)} {t('clock.why')} {t('clock.logged')}
        </p>
        {offers.map((offer) => (
          <Button
            key={offer.source}
            variant="default"
            classNames={{ root: css.offer, label: css.lines }}
            size="md"
            justify="start"
            disabled={answer.isPending}
            onClick={() => answer.mutate(offer)}
          >
            <b>{t(longDay(offer.ms) === day ? 'clock.yes' : 'clock.no', { time: longMoment(offer.ms) })}</b>{' '}
            <span>{t(`clock.${offer.source}`, facts)}</span>
          </Button>
        ))}
        {/* The field takes the focus, so that a key meant for the form behind confirms no date. */}
        <TextInput
          label={t(offers.length > 0 ? 'clock.other' : 'clock.typed')}
          placeholder={t('form.dateTimeHint')}
          autoComplete="off"
          data-autofocus
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
          error={tried && typedMs === null && t(isNoDay(typed) ? 'clock.noSuchDay' : 'clock.needsBoth')}
        />
        {typedMs !== null && <b>{longMoment(typedMs)}</b>}
        {aheadMs > farMs && <Note tone="wait">{t('clock.farAhead', { days: Math.round(aheadMs / dayMs) })}</Note>}
        {aheadMs > farMs && (
          <Checkbox
            label={t('clock.sure')}
            checked={checkedMs === typedMs}
            onChange={(event) => setCheckedMs(event.currentTarget.checked ? typedMs : null)}
          />
        )}
        {aheadMs < -sameMs && <Note tone="wait">{t('clock.back')}</Note>}
      </Form>
    </Dialog>
  )
}
