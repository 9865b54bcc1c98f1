// One release at the province: it is offered, followed wave by wave and withdrawn here.
import { useState } from 'react'
import { useSearch } from 'wouter'
import { hasTyped } from '../../base/format/fold'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Bar } from '../../base/ui/Chart'
import { Chip } from '../../base/ui/Chip'
import { Page } from '../../base/ui/Page'
import { Link } from '../../base/ui/router'
import { SearchField } from '../../base/ui/SearchField'
import type { ReleaseProgress } from './calls'
import { releaseAddress } from './releaseAddress'
import { useRelease } from './queries'
import { firstGroup, groupsOf, isWithdrawn, wavesOf, type Group } from './release'
import css from './release.module.css'
import { ReleaseActions } from './ReleaseActions'
import { ReleaseCommunes } from './ReleaseCommunes'
import { roadmapTexts } from './texts'
import { eventText } from './words'

export function ReleasePage() {
  const { t } = useWords(roadmapTexts)
  const query = useRelease(new URLSearchParams(useSearch()).get('version') ?? '')
  const [words, setWords] = useState('')
  const page = query.data?.version ? query.data : undefined
  return (
    <Page
      title={page ? t('release.title', { version: page.version }) : t('release.plainTitle')}
      width="full"
      query={query}
      marks={page && <State page={page} />}
      search={
        page && (
          <SearchField>
            <input
              type="search"
              aria-label={t('release.find')}
              placeholder={t('release.find')}
              value={words}
              onChange={(event) => setWords(event.currentTarget.value)}
            />
          </SearchField>
        )
      }
      actions={page && <ReleaseActions key={page.version} page={page} />}
    >
      {() =>
        page ? (
          <Progress key={page.version} page={page} words={words.trim()} clear={() => setWords('')} />
        ) : (
          <p>
            {t('release.none')} <code>vungxa update add</code>
          </p>
        )
      }
    </Page>
  )
}

function State({ page }: { page: ReleaseProgress }) {
  const { t } = useWords(roadmapTexts)
  const state = wavesOf(page)?.state
  const failed = page.communes.filter((commune) => commune.state === 'failed').length
  if (isWithdrawn(page)) return <Chip tone="plain">{t('release.withdrawn')}</Chip>
  const halted = (state === 'paused' || state === 'stopped') && t(`release.${state}`)
  const text = dotted(halted, failed > 0 && t('release.failed', { n: failed }))
  return text !== '' && <Chip tone={failed > 0 || state === 'stopped' ? 'bad' : 'wait'}>{text}</Chip>
}

function Progress({ page, words, clear }: { page: ReleaseProgress; words: string; clear: () => void }) {
  const { t } = useWords(roadmapTexts)
  const groups = groupsOf(page)
  const [wave, setWave] = useState<number>()
  const group = words === '' ? (groups.find((one) => one.wave === wave) ?? firstGroup(groups)) : undefined
  const nameOf = ({ wave: n }: Group) =>
    n > 0 ? t('roadmap.wave', { n }) : t(groups.length > 1 ? 'release.outside' : 'progress.allCommunes')
  const choose = (chosen: Group) => {
    clear()
    setWave(chosen.wave)
  }
  return (
    <>
      <div className={css.waves} role="group" aria-label={t('roadmap.waves')}>
        {groups.map((one) => (
          <button
            key={one.wave}
            type="button"
            data-figure={one.wave}
            aria-current={one === group}
            onClick={() => choose(one)}
          >
            <span>{dotted(nameOf(one), t('release.communes', { n: one.communes.length }))}</span>
            <span>
              <b>{one.begun ? one.done : '–'}</b>{' '}
              {one.begun && <small>{t(isWithdrawn(page) ? 'release.wentBack' : 'release.updated')}</small>}
            </span>
            <Bar value={one.begun ? one.done : 0} most={one.communes.length} />
          </button>
        ))}
      </div>
      <ReleaseCommunes
        page={page}
        communes={group?.communes ?? page.communes.filter(({ name }) => hasTyped(name, words))}
      />
      <Remarks page={page} />
    </>
  )
}

/** What the waves wait for, or why they have stopped, and the release's own notes. */
function Remarks({ page }: { page: ReleaseProgress }) {
  const { t, language } = useWords(roadmapTexts)
  const rollout = wavesOf(page)
  const open = rollout?.state === 'going' ? rollout.waves[rollout.open - 1] : undefined
  const stop = rollout?.story.findLast(({ what }) => what === 'stopped')
  const notes = page.releases.find(({ version }) => version === page.version)?.notes
  return (
    <div className={css.remarks}>
      {rollout && open && (
        <p>
          {t('release.waitsFor', {
            wave: rollout.open,
            n: open.enough,
            days: rollout.policy.work_days,
            now: open.well,
          })}
        </p>
      )}
      {rollout && stop && (rollout.state === 'stopped' || rollout.state === 'back') && (
        <p data-stopped>{eventText(page, rollout, stop, t, language)}</p>
      )}
      {page.in_waves !== '' && page.in_waves !== page.version && (
        <Link to={releaseAddress(page.in_waves)}>{t('release.otherInWaves', { version: page.in_waves })}</Link>
      )}
      {notes && <p>{t('release.notes', { notes })}</p>}
    </div>
  )
}
