// On the first page: the officer's parked receptions and other unsaved forms, in one row.
import { CloseButton } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { KeptDraft } from '../../../../base/api/drafts'
import { RowName } from '../../../../feature/record/WorkTable'
import { useApi, useWrite } from '../../../../base/api/queries'
import { chooseDraft } from '../../../../base/drafts/choice'
import { draftsKey } from '../../../../base/drafts/useKeptDraft'
import { showMoment } from '../../../../base/format/time'
import { useWords } from '../../../../base/i18n'
import { Chip } from '../../../../base/ui/Chip'
import { FormDialog } from '../../../../base/ui/Form'
import { Link } from '../../../../base/ui/router'
import css from './today.module.css'
import { todayTexts } from './texts'

const shownFirst = 3

/** The drafts that can be opened from the first page, the parked ones first. */
export function useUnfinished(): KeptDraft[] {
  const kept = useQuery({ queryKey: draftsKey, queryFn: useApi().drafts, staleTime: 0, gcTime: 0 }).data ?? []
  // An import's choices and an earlier release's drafts have no address. Their own pages still open them.
  return kept
    .filter(({ address, locked }) => address !== '' || locked === true)
    .toSorted((a, b) => Number(b.parked ?? false) - Number(a.parked ?? false))
}

export function Unfinished({ drafts }: { drafts: KeptDraft[] }) {
  const { t } = useWords(todayTexts)
  const [all, setAll] = useState(false)
  const [discarding, setDiscarding] = useState<KeptDraft | null>(null)
  const discard = useWrite(draftsKey, useApi().dropForm, { onSuccess: () => setDiscarding(null) })
  const shown = all ? drafts : drafts.slice(0, shownFirst)
  const titleOf = ({ title, locked }: KeptDraft) => (locked === true ? t('drafts.locked') : title)
  return (
    <section className={css.unfinished} aria-label={t('drafts.title')} data-errand>
      <RowName icon="edit">{t('drafts.title')}</RowName>
      {shown.map((draft) => (
        <span key={draft.key} title={`${titleOf(draft)} · ${showMoment(draft.at_ms)}`}>
          {draft.locked === true ? (
            titleOf(draft)
          ) : (
            <Link to={draft.address} onClick={() => chooseDraft(draft.key)}>
              {draft.title}
            </Link>
          )}
          {draft.parked === true && <Chip tone="wait">{t('drafts.parkedChip')}</Chip>}
          <CloseButton
            size={24}
            iconSize={14}
            aria-label={t('drafts.discardOne', { title: titleOf(draft) })}
            onClick={() => setDiscarding(draft)}
          />
        </span>
      ))}
      {shown.length < drafts.length && (
        <button type="button" className={css.moreDrafts} onClick={() => setAll(true)}>
          {t('drafts.more', { n: drafts.length - shown.length })}
        </button>
      )}
      {discarding !== null && (
        <FormDialog
          title={titleOf(discarding)}
          onClose={() => setDiscarding(null)}
          mutation={discard}
          submitLabel={t('drafts.discard')}
          onSubmit={() => discard.mutate(discarding)}
        >
          <p>{t('drafts.discardQuestion')}</p>
        </FormDialog>
      )}
    </section>
  )
}
