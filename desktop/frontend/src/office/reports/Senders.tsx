// The communes of a report: first those that need attention, and then those that have answered.
import { useState } from 'react'
import { capital, dotted } from '../../base/format/text'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import { Table, type Column } from '../../base/ui/Table'
import { Tabs } from '../../base/ui/Tabs'
import { useAtCentre } from '../../feature/network/level'
import { shortName } from '../../feature/network/shortName'
import { useDeliveries } from '../../server/centre/relay/Deliveries'
import { relayTexts } from '../../server/centre/relay/texts'
import { stateOf } from '../../server/centre/relay/words'
import { answerAddress } from './address'
import css from './reports.module.css'
import type { ReportCommune, ReportPage } from './calls'
import { reportsTexts } from './texts'

type Trouble = { text: string; tone?: 'wait' | 'bad' }

const tabs = ['attention', 'answered'] as const

export function Senders({ id, page }: { id: string; page: ReportPage }) {
  const { t, label } = useWords(reportsTexts, relayTexts)
  const atCentre = useAtCentre()
  const deliveries = useDeliveries(`report/${page.report.id}`, atCentre).data?.provinces
  const [chosen, choose] = useState<(typeof tabs)[number]>()
  const partOf = (c: ReportCommune) => page.disaster?.parts?.find(({ code }) => code === c.code)
  const lacks = (c: ReportCommune) => c.missing || (c.sent_ms === 0 && !partOf(c)?.told)
  const reminded = (c: ReportCommune) => c.missing && c.reminded_ms > c.sent_ms
  // After a reminder, `arrived` no longer tells whether the request itself has arrived.
  const unreached = (c: ReportCommune) => !atCentre && c.missing && !c.arrived && c.sent_ms === 0 && !reminded(c)
  const troublesOf = (c: ReportCommune): Trouble[] => {
    const doubts = [
      ...(page.short_by_commune?.[c.code] ?? []).map(({ says }) => label(says)),
      ...(c.outdated ? [t('reports.senders.outdated')] : []),
      ...(c.merged ? [t('reports.senders.merged')] : []),
    ].map((text): Trouble => ({ text, tone: 'wait' }))
    if (unreached(c)) return [{ text: t('reports.senders.unreached'), tone: 'bad' }]
    if (!lacks(c)) return doubts
    return [{ text: t(c.sent_ms > 0 ? 'reports.senders.missingToday' : 'reports.senders.missing') }, ...doubts]
  }
  const arrival = (c: ReportCommune) => {
    if (!atCentre) return !c.arrived && !unreached(c) && t('reports.onWay')
    const delivery = deliveries?.find(({ code }) => code === c.code)
    return delivery !== undefined && stateOf(delivery, t)
  }
  const standing = (c: ReportCommune, part = partOf(c)) =>
    dotted(
      part !== undefined && label(part.summary),
      part?.told === true && t('reports.storm.centre.told', { at: showMoment(part.at_ms) }),
      c.sent_ms > 0 && t('reports.sentAt', { at: showMoment(c.sent_ms) }),
      c.coverage !== undefined && t('reports.centre.coverage', c.coverage),
      c.final && t('reports.isFinal'),
      reminded(c) && t('reports.reminded', { at: showMoment(c.reminded_ms) }),
      c.missing && arrival(c),
    )
  const all = (page.communes ?? []).toSorted((a, b) => shortName(a.name).localeCompare(shortName(b.name), 'vi'))
  const urgency = (c: ReportCommune) => Number(unreached(c)) + Number(lacks(c))
  const groups = {
    attention: all.filter((c) => troublesOf(c).length > 0).toSorted((a, b) => urgency(b) - urgency(a)),
    answered: all.filter((c) => c.sent_ms > 0 || !lacks(c)),
  }
  const tab = chosen ?? (groups.attention.length > 0 ? 'attention' : 'answered')
  const columns: Column<ReportCommune>[] = [
    { id: 'name', header: t('reports.senders.name'), width: '36%', value: ({ name }) => shortName(name) },
    {
      id: 'state',
      header: t('asks.standing'),
      cell: (c) =>
        tab === 'answered'
          ? capital(standing(c))
          : troublesOf(c).map(({ text, tone }) => (
              <span key={text} className={css.trouble} data-tone={tone}>
                {tone && <Icon name="warning" />}
                {text}
              </span>
            )),
      detail: (c) => tab === 'attention' && standing(c),
    },
  ]
  return (
    <section data-senders>
      <Tabs
        name={t('reports.senders.name')}
        options={tabs}
        chosen={tab}
        words={(one) => t(`reports.senders.${one}`)}
        count={(one) => groups[one].length}
        choose={choose}
      />
      <Table
        hideHeader
        label={t(`reports.senders.${tab}`)}
        columns={columns}
        rows={groups[tab]}
        empty={t('reports.senders.none')}
        rowKey={({ code }) => code}
        href={({ code, sent_ms: sent }) => (sent > 0 ? answerAddress(id, code) : undefined)}
      />
    </section>
  )
}
