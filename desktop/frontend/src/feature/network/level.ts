// The centre has a province's pages, one level up.
import i18next from 'i18next'
import { useLayoutEffect } from 'react'
import { useNode, useSchema } from '../../base/api/queries'
import { publishTexts } from '../../base/i18n/catalogue'

/** The register of the records that provinces have sent. */
export const sentRecords = 'province_records'

export const useAtCentre = () => useNode().data?.scope === 'n'

/** From here on, the centre's pages say provinces and centre, and all pages call a record what the pack calls it. */
export function useNodeWords() {
  const atCentre = useAtCentre()
  const record = useSchema().data?.pack.record
  useLayoutEffect(() => {
    if (!atCentre && !record) return
    publishTexts({ atCentre, record })
    void i18next.changeLanguage(i18next.language)
  }, [atCentre, record])
}
