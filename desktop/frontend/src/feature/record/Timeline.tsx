// What has happened to a dossier, newest first. The history of saves has every value.
import { useHistory } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Card, Loaded } from '../../base/ui/Page'
import { UncertainTime } from '../../feature/record/UncertainTime'
import css from './dossier.module.css'
import { sentenceOf } from './sentences'
import { useWhen } from './useWhen'
import type { DossierProps } from './dossier'
import { fieldsTexts } from '../../feature/fields/texts'
import { recordTexts } from '../../feature/record/texts'
import { outgoingTexts } from '../outgoing/texts'
import { dossierTexts } from './texts'

export function Story({ schema, collection, record }: DossierProps) {
  const { t, language } = useWords(fieldsTexts, recordTexts, dossierTexts, outgoingTexts)
  const when = useWhen()
  const history = useHistory(record.collection, record.id, undefined)
  return (
    <Card title={t('dossier.story.title')} flush>
      <Loaded query={history}>
        {({ saves, next, older }) => (
          <ol className={css.story}>
            {saves.map((save, i) => {
              const earlier = saves.slice(i + 1)
              const { sentence, consequences } = sentenceOf({ schema, collection, t, language, earlier }, save)
              const at = save.corrected_ms ?? save.at_ms
              return (
                <li key={save.id}>
                  <time title={showMoment(at)}>{when(at)}</time>
                  <div>
                    {sentence}
                    <UncertainTime uncertain={save.uncertain} />
                    <small>{dotted(save.officer, save.device_name, ...consequences)}</small>
                  </div>
                </li>
              )
            })}
            {(next !== null || older) && (
              <li>
                <small>{t(next === null ? 'history.older' : 'dossier.story.older')}</small>
              </li>
            )}
          </ol>
        )}
      </Loaded>
    </Card>
  )
}
