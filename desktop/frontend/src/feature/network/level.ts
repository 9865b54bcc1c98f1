// The centre has a province's pages, one level up.
import i18next from 'i18next'
import { useLayoutEffect } from 'react'
import { useNode } from '../../base/api/queries'
import { publishTexts } from '../../base/i18n/catalogue'

/** The register of the records that provinces have sent. */
export const sentRecords = 'province_records'

export const useAtCentre = () => useNode().data?.scope === 'n'

/** Where those pages say communes and province, they say provinces and centre from here on. */
export function useCentreWords() {
  const atCentre = useAtCentre()
  useLayoutEffect(() => {
    if (!atCentre) return
    publishTexts({ atCentre })
    void i18next.changeLanguage(i18next.language)
  }, [atCentre])
}
