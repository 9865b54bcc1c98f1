// The official systems whose lists the office imports: how far each reaches, and from which day to export next.
import { Autocomplete, Radio, Stack } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState, type ComponentProps } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import type { Schema } from '../../../base/api/types'
import { dotted } from '../../../base/format/text'
import { readDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { ImportRows } from '../../imports/ImportRows'
import { type PortalSystem, portalCalls } from './calls'
import { portalTexts } from './texts'

const useSystems = () =>
  useQuery({ queryKey: ['records', 'portal-systems'], queryFn: useApi(portalCalls).portalSystems })

type Change = PortalSystem & { usual?: string }

/** With `lackingChannels`, it lists only the systems that have dossiers without a channel. */
export function Systems({ schema, lackingChannels = false }: { schema: Schema; lackingChannels?: boolean }) {
  const { t, label } = useWords(portalTexts)
  const api = useApi(portalCalls)
  const channels = schema.code_lists['KenhThucHien']?.items ?? []
  const known = useSystems()
  const [editing, setEditing] = useState<PortalSystem>()
  const [usual, setUsual] = useState<string>()
  const change = useWrite(['records'], (to: Change) => api.changePortalSystem(to, to.usual), {
    onSuccess: () => setEditing(undefined),
  })
  const edit = (system: PortalSystem | undefined, channel?: string) => {
    change.reset()
    setEditing(system)
    setUsual(channel)
  }
  const listed = (known.data?.systems ?? []).filter(({ no_channel: n }) => !lackingChannels || n !== undefined)
  const rows = listed.map((system) => {
    const channel = channels.find(({ code }) => code === system.channel)
    const { id, name, until, ended, export_from: from } = system
    const reach =
      until === ''
        ? t('portal.noReach')
        : t(system.from ? 'portal.reachesFrom' : 'portal.reaches', {
            from: showDate(system.from ?? until),
            day: showDate(until),
          })
    return {
      key: id,
      who: name,
      says: ended ? t('portal.ended') : from !== undefined && t('portal.exportFrom', { day: showDate(from) }),
      hint: dotted(
        reach,
        channel && `${t('portal.usualChannel')}: ${label(channel.label)}`,
        system.no_channel !== undefined && t('portal.noChannel', { n: system.no_channel }),
      ),
      answers: [
        (channel !== undefined || system.no_channel !== undefined) && {
          label: t('portal.usualChannel'),
          run: () => edit(system, system.channel ?? ''),
        },
        !lackingChannels && { label: t('portal.edit'), run: () => edit(system) },
        !lackingChannels && {
          label: t(ended ? 'portal.resume' : 'portal.end'),
          run: () => change.mutate({ ...system, from: '', until: '', ended: !ended }),
        },
      ],
    }
  })
  return (
    <>
      {known.isError && <ProblemNote error={known.error} />}
      {change.isError && editing === undefined && <ProblemNote error={change.error} />}
      {rows.length > 0 && <ImportRows label={t('portal.systems')} rows={rows} />}
      {editing && usual !== undefined && (
        <FormDialog
          title={editing.name}
          submitLabel={t('portal.done')}
          mutation={change}
          onClose={() => edit(undefined)}
          onSubmit={() => change.mutate({ ...editing, from: '', until: '', usual })}
        >
          <Radio.Group
            label={t('portal.usualChannel')}
            description={
              <>
                {t('portal.usualChannelHint', { n: editing.following ?? 0 })}{' '}
                {editing.closed !== undefined && t('portal.closedStay', { n: editing.closed })}
              </>
            }
            value={usual}
            onChange={setUsual}
          >
            <Stack gap="xs" mt="xs">
              {channels.map((item) => (
                <Radio key={item.code} value={item.code} label={label(item.label)} />
              ))}
              <Radio value="" label={t('portal.noUsualChannel')} />
            </Stack>
          </Radio.Group>
        </FormDialog>
      )}
      {editing && usual === undefined && (
        <SystemDialog
          title={editing.name}
          dayLabel={t('portal.reach')}
          name={editing.name}
          day={editing.until}
          from={editing.from ?? ''}
          mutation={change}
          onClose={() => edit(undefined)}
          onSubmit={(name, until, from) => change.mutate({ ...editing, name, from, until })}
        />
      )}
    </>
  )
}

type DialogProps = Pick<ComponentProps<typeof FormDialog>, 'title' | 'onClose' | 'mutation'> & {
  name: string
  day: string
  dayLabel: string
  /** With it, a first day is asked for too. */
  from?: string
  /** Offers the names of the known systems. */
  offersOthers?: boolean
  onSubmit: (name: string, day: string, from: string) => void
}

/** Asks for a system's name and a day, which may stay empty. */
export function SystemDialog({ name: firstName, day, dayLabel, from, offersOthers, onSubmit, ...dialog }: DialogProps) {
  const { t } = useWords(portalTexts)
  const now = useNow() ?? 0
  const others = useSystems().data?.systems.map(({ name }) => name)
  const [name, setName] = useState(firstName)
  const [typed, setTyped] = useState(day && showDate(day))
  const [tried, setTried] = useState(false)
  const [typedFrom, setTypedFrom] = useState(from ? showDate(from) : '')
  const dayOf = (text: string) => (text.trim() === '' ? '' : readDay(text, now))
  const [read, first] = [dayOf(typed), dayOf(typedFrom)]
  const submit = () => {
    setTried(true)
    if (read !== null && first !== null && name.trim() !== '') onSubmit(name.trim(), read, first)
  }
  return (
    <FormDialog {...dialog} submitLabel={t('portal.done')} onSubmit={submit}>
      {from !== undefined && (
        <DateField
          label={t('portal.from')}
          typed={typedFrom}
          onType={setTypedFrom}
          error={tried && first === null && t('portal.noDay')}
        />
      )}
      <DateField
        label={dayLabel}
        data-autofocus
        typed={typed}
        onType={setTyped}
        error={tried && read === null && t('portal.noDay')}
      />
      <Autocomplete
        label={t('portal.systemName')}
        maxLength={60}
        data={offersOthers ? [...new Set(others)] : []}
        filter={({ options }) => options}
        value={name}
        onChange={setName}
        error={tried && name.trim() === '' && t('portal.noName')}
      />
    </FormDialog>
  )
}
