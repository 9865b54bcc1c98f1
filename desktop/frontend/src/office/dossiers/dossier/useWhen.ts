import { showDay, showMoment, showStoredMoment, showStoredSince } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { noHour } from './dossier'
import { dossierTexts } from './texts'

/** Words a moment as briefly as today allows, such as "8:40" or "8:40, 5/11". */
export function useWhen(): (ms: number) => string {
  const now = useNow()
  return (ms) => (now === null ? showStoredMoment(ms) : showStoredSince(ms, now))
}

/** Words a deadline, such as "trước 8:40, 5/11". One of 00:00 or 23:59 is a day without an hour. */
export function useDeadline(): (ms: number) => string {
  const { t } = useWords(dossierTexts)
  const when = useWhen()
  return (ms) =>
    noHour.test(showMoment(ms))
      ? t('dossier.stage.onDay', { day: showDay(ms) })
      : t('dossier.stage.before', { at: when(ms) })
}
