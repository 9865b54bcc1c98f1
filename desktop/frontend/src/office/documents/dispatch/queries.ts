// What the pages share about documents that travel between offices.

/** The register of a province's own documents. */
export const provinceDocuments = 'province_documents'

/** Dispatches are records, so they are read again whenever records change. */
export const dispatchKey = ['records', 'dispatch']
