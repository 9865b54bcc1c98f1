// A register's one menu for paper and Excel. It prints and exports all pages of what the list finds.
import { Menu } from '@mantine/core'
import { useState } from 'react'
import { useApi, useReadOnly, useWithheld } from '../../base/api/queries'
import type { CollectionProps } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { TrackingBookDialog } from '../../office/dossiers/dossier/TrackingBook'
import { useListSheets } from '../../office/people/hamlets/useListSheets'
import { useWords } from '../../base/i18n'
import { receives } from '../../office/dossiers/reception/state'
import { isNarrowed, tabOf, toSearch, type ListState } from '../../base/schema/search'
import { ExportMenu, type Offer } from '../../base/ui/ExportMenu'
import { hasWordFiles } from '../../office/documents/templates/queries'
import { WordDialog } from '../../office/documents/templates/WordDialog'
import { bookSearch, usePrintRegister } from './Register'
import { templatesFirstTexts } from '../../office/documents/templates/texts.first'
import { listTexts } from './texts'

export function ListMenu({ schema, collection, state }: CollectionProps & { state: ListState }) {
  const { t, label, language } = useWords(listTexts, templatesFirstTexts)
  const api = useApi()
  const ofSelection = state.only && t('batch.onlySelected', { n: state.only.length })
  const mayImport =
    !useReadOnly(collection) && ofSelection === undefined && collection.single !== true && collection.retired !== true
  const { print, printing } = usePrintRegister({ schema, collection }, state, ofSelection)
  const byHamlet = useListSheets({ schema, collection }, state)
  const book = receives(collection) && ofSelection === undefined ? collection.printed?.title : undefined
  const [choosingPeriod, setChoosingPeriod] = useState(false)
  const offersWord = !useWithheld(null, 'export') && hasWordFiles(collection)
  const [makingWord, setMakingWord] = useState(false)
  const printed =
    state.view === 'register' ? collection.printed?.columns.flatMap(({ field }) => field || []) : undefined
  // Rows name their holder without a column for her.
  const shown = [...new Set(collection.columns.concat(collection.assigned ?? []))]
  const offer = (name: string, columns: string[]): Offer => ({
    name,
    make: (format, watch, restricted) =>
      api.exportList(
        collection.id,
        {
          search: (columns === printed ? bookSearch : toSearch)(collection, state),
          columns,
          format,
          english: language === 'en',
          restricted,
        },
        watch,
      ),
  })
  const tab = tabOf(collection, state)
  const ofTab = tab === 'all' ? undefined : t('sheets.onlyTab', { tab: t(`list.tab.${tab}`) })
  return (
    <>
      {printing}
      {byHamlet.printing}
      {choosingPeriod && (
        <TrackingBookDialog schema={schema} collection={collection} close={() => setChoosingPeriod(false)} />
      )}
      {makingWord && (
        <WordDialog
          source={{ collection: collection.id, search: toSearch(collection, state) }}
          hasRestricted={collection.secret}
          onClose={() => setMakingWord(false)}
        />
      )}
      <ExportMenu
        title={label(collection.label)}
        offers={[offer(t('sheets.shown'), printed ?? shown), offer(t('sheets.all'), [])]}
        scope={ofSelection ?? (isNarrowed(state) ? t('sheets.onlyFound') : ofTab)}
        hasRestricted={collection.secret}
        onPrint={print}
      >
        {byHamlet.items && (
          <>
            <Menu.Divider />
            {byHamlet.items}
          </>
        )}
        {offersWord && (
          <>
            <Menu.Divider />
            <Menu.Item onClick={() => setMakingWord(true)}>{t('word.export')}</Menu.Item>
          </>
        )}
        {book !== undefined && (
          <>
            <Menu.Divider />
            <Menu.Item onClick={() => setChoosingPeriod(true)}>{label(book)}</Menu.Item>
          </>
        )}
        {mayImport && (
          <>
            <Menu.Divider />
            <Menu.Item onClick={() => navigate(paths.import(collection.id))}>{t('sheets.import')}</Menu.Item>
          </>
        )}
      </ExportMenu>
    </>
  )
}
