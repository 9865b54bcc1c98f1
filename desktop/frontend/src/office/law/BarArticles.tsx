// The articles of law that the bar finds.
import { Combobox } from '@mantine/core'
import { useWords } from '../../base/i18n'
import css from '../dossiers/reception/today/find.module.css'
import type { LawHit } from './calls'
import { articleKey } from './hits'
import { Quotation } from './Quotation'
import { lawTexts } from './texts'

export function BarArticles({ hits, first }: { hits: LawHit[]; first: string | undefined }) {
  const { t } = useWords(lawTexts)
  return (
    <Combobox.Group label={t('library.related')}>
      {hits.map((hit) => {
        const key = articleKey(hit)
        return (
          <Combobox.Option key={key} value={key} className={css.option} data-first={key === first || undefined}>
            <Quotation hit={hit} links={false} />
          </Combobox.Option>
        )
      })}
    </Combobox.Group>
  )
}
