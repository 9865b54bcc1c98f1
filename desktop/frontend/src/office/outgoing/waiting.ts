// On the first page: the outgoing documents that wait for this officer. They have no deadline, so no list has them.
import { useRights, useSearchPage } from '../../base/api/queries'
import type { Schema, Search } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { useSession } from '../../base/ui/session'
import { useWords } from '../../base/i18n'
import css from '../reception/today/today.module.css'
import { textIn } from '../../base/schema/fields'
import { Chip } from '../../base/ui/Chip'
import { shortened } from '../../base/format/text'
import { Arrivals } from '../dispatch/Arrivals'
import { outgoing } from './proposals'
import { numberingTexts } from '../numbering/texts'
import { outgoingTexts } from './texts'

const limit = 5

export function WaitingDocuments({ schema }: { schema: Schema }) {
  const { may } = useRights()
  if (!may('write') || !schema.collections.some(({ id }) => id === outgoing)) return null
  return (
    <>
      <Arrivals />
      <Waiting />
    </>
  )
}

const equal = (values: Record<string, string>): Search => ({
  filters: Object.entries(values).map(([field, value]) => ({ field, op: 'eq', value })),
  limit,
})

function Waiting() {
  const { t } = useWords(numberingTexts, outgoingTexts)
  const me = useSession().session.officer.id
  const drafts = useSearchPage(outgoing, equal({ TrangThai: 'draft', NguoiSoan: me })).data
  const signed = useSearchPage(outgoing, equal({ TrangThai: 'signed' })).data
  const documents = [...(signed?.items ?? []), ...(drafts?.items ?? [])]
  if (documents.length === 0) return null
  const total = (signed?.total ?? 0) + (drafts?.total ?? 0)
  return (
    <section className={css.provinceRegisters} aria-label={t('numbering.outgoing')}>
      {t('numbering.outgoing')}:
      {documents.map(({ id, title, values }) => {
        const state = values.TrangThai === 'signed' ? 'signed' : textIn(values, 'LyDo') !== '' ? 'returned' : 'draft'
        return (
          <span key={id}>
            <Link to={paths.record(outgoing, id)}>{shortened(title, 60)}</Link>{' '}
            <Chip tone={state === 'draft' ? 'plain' : 'wait'}>{t(`outgoing.waits.${state}`)}</Chip>
          </span>
        )
      })}
      {total > documents.length && (
        <Link to={paths.list(outgoing)}>{t('outgoing.waits.more', { n: total - documents.length })}</Link>
      )}
    </section>
  )
}
