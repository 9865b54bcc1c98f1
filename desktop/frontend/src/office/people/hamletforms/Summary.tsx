// What a list and a dialog both say about a form.
import { dotted, shortened } from '../../../base/format/text'
import { useWords, type Translate } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { Icon } from '../../../base/ui/icons'
import type { HamletForm } from './calls'
import css from './hamletforms.module.css'
import { hamletFormsTexts } from './texts'

type T = Translate<typeof hamletFormsTexts>

export const nameOf = ({ name, danger, erased, title }: HamletForm, t: T) =>
  danger ? t('inbound.wholeHamlet') : erased ? t('inbound.erased') : name || title

/** The danger and the casualties that a form reports. */
export const alarmsOf = (form: HamletForm, t: T) => [
  ...(form.danger ? [form.danger] : []),
  ...(['dead', 'missing', 'injured'] as const).flatMap((kind) =>
    form[kind] ? t(`inbound.${kind}`, { n: form[kind] }) : [],
  ),
]

export function Summary({ form }: { form: HamletForm }) {
  const { t, label } = useWords(hamletFormsTexts)
  const { photos, photos_coming: coming, listed, unfit, reason, state } = form
  const why = reason && t(`inbound.reason.${reason}`)
  const notes = dotted(
    form.corrects && t('inbound.corrects'),
    form.replaced && t('inbound.replaced'),
    photos.length > 0 && t('inbound.photos', { n: photos.length }),
    coming && t('inbound.coming'),
    state === 'returned' && why,
  )
  const doubts = dotted(
    listed && t(form.form === 'damage' ? 'inbound.listedHousehold' : 'inbound.listed'),
    form.twice && t('inbound.twice'),
    ...(form.doubts ?? []).map(({ text }) => label(text)),
    unfit && t('inbound.unfit'),
    state === 'entered' && why && t('inbound.overruled', { why }),
    form.record_deleted && t('inbound.recordDeleted'),
  )
  const text = dotted(form.form.startsWith('register:') && form.title, shortened(form.summary, 120))
  return (
    <span className={css.content}>
      {alarmsOf(form, t).map((alarm) => (
        <span key={alarm}>
          <Chip tone={state === 'waiting' ? 'urgent' : 'plain'}>{alarm}</Chip>{' '}
        </span>
      ))}
      {text}
      {notes && <span className={css.quiet}>{text ? ` · ${notes}` : notes}</span>}{' '}
      {doubts && (
        <span className={css.doubt}>
          <Icon name="warning" /> {doubts}
        </span>
      )}
    </span>
  )
}
