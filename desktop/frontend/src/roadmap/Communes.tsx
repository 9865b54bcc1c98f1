// Each commune's phase and what it lacks, those nearest to their next phase first.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useState, type SyntheticEvent } from 'react'
import type { CommunePhase, Roadmap } from '../api/roadmap'
import { Link, paths } from '../app/router'
import asks from '../asks/asks.module.css'
import { Dialog } from '../asks/parts'
import { folded } from '../format/fold'
import { showDate } from '../format/time'
import { useWords } from '../i18n'
import offices from '../offices/offices.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import { useOrder } from './queries'
import css from './roadmap.module.css'
import { lackText, roman } from './words'

const few = 6

export function Communes({ page, all, showAll }: { page: Roadmap; all: boolean; showAll: () => void }) {
  const { t, language } = useWords()
  const order = useOrder()
  const [find, setFind] = useState('')
  const [noting, setNoting] = useState<CommunePhase | null>(null)
  const last = (c: CommunePhase) => c.phase === page.phases.length
  const rows = page.communes
    .map((c) => ({
      c,
      where: [
        c.region > 0 ? t('roadmap.region', { region: roman(c.region) }) : '',
        t('roadmap.phaseSince', { n: c.phase, day: showDate(c.since) }),
      ].filter(Boolean),
      lacks: c.lacks.map((lack) => ({ ...lack, text: lackText(page.phases, lack, t, language) })),
    }))
    .filter(({ c, where, lacks }) =>
      folded([c.name, ...where, ...lacks.map(({ text }) => text)].join(' ')).includes(folded(find.trim())),
    )
    .sort((a, b) => Number(last(a.c)) - Number(last(b.c)) || a.c.phase - b.c.phase || a.lacks.length - b.lacks.length)
  const shown = all || find !== '' ? rows : rows.slice(0, few)
  return (
    <section className={offices.card}>
      <div className={css.head}>
        <h2>{t('roadmap.next')}</h2>
        <TextInput
          size="xs"
          aria-label={t('roadmap.find')}
          placeholder={t('roadmap.find')}
          value={find}
          onChange={(e) => setFind(e.currentTarget.value)}
        />
      </div>
      {order.isError && <ProblemNote error={order.error} />}
      {rows.length === 0 && (
        <p className={offices.empty}>{t(page.communes.length === 0 ? 'roadmap.nobody' : 'roadmap.noMatch')}</p>
      )}
      <table className={css.rows}>
        <tbody>
          {shown.map(({ c, where, lacks }) => (
            <tr key={c.code} data-commune={c.code}>
              <th scope="row">
                <Link to={paths.office(c.code)}>{c.name}</Link>
                {where.map((text) => (
                  <small key={text}>{text}</small>
                ))}
              </th>
              <td>
                {c.ready !== '' && t('roadmap.ready', { day: showDate(c.ready) })}
                {lacks.map(({ check, text, since }) => (
                  <p key={check}>
                    {text} <small>{t('roadmap.since', { day: showDate(since) })}</small>
                  </p>
                ))}
              </td>
              <td className={css.acts}>
                {c.ready !== '' && !last(c) && (
                  <Button
                    disabled={order.isPending}
                    onClick={() => order.mutate({ do: 'set', communes: [c.code], phase: c.phase + 1 })}
                  >
                    {t('roadmap.raise', { n: c.phase + 1 })}
                  </Button>
                )}{' '}
                <Button
                  variant="default"
                  aria-label={t('roadmap.noteOf', { name: c.name })}
                  onClick={() => setNoting(c)}
                >
                  {t('roadmap.note')}
                </Button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {shown.length < rows.length && (
        <div className={css.foot}>
          <Button variant="default" onClick={showAll}>
            {t('roadmap.all', { n: rows.length })}
          </Button>
        </div>
      )}
      <Dialog size="md" opened={noting !== null} onClose={() => setNoting(null)} title={noting?.name}>
        {noting !== null && <NoteForm page={page} commune={noting} close={() => setNoting(null)} />}
      </Dialog>
    </section>
  )
}

function NoteForm({ page, commune, close }: { page: Roadmap; commune: CommunePhase; close: () => void }) {
  const { t, label } = useWords()
  const order = useOrder()
  const [trained, setTrained] = useState(String(commune.trained))
  const [phase, setPhase] = useState(commune.phase)
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    // A wave may have moved the commune while this was open.
    order.mutate(
      { do: 'set', communes: [commune.code], trained: Number(trained), ...(phase === commune.phase ? {} : { phase }) },
      { onSuccess: close },
    )
  }
  return (
    <form className={asks.stack} onSubmit={submit}>
      <TextInput
        data-autofocus
        type="number"
        required
        min={0}
        max={1000}
        label={t('roadmap.trained')}
        value={trained}
        onChange={(e) => setTrained(e.currentTarget.value)}
      />
      <NativeSelect
        label={t('roadmap.phaseField')}
        description={t('roadmap.phaseHint')}
        data={page.phases.map((one, i) => ({ value: String(i + 1), label: `${i + 1} · ${label(one.label)}` }))}
        value={phase}
        onChange={(e) => setPhase(Number(e.currentTarget.value))}
      />
      {order.isError && <ProblemNote error={order.error} title={t('problem.notSaved')} />}
      <div className={asks.buttons}>
        <Button type="submit" disabled={order.isPending}>
          {t('roadmap.save')}
        </Button>
      </div>
    </form>
  )
}
