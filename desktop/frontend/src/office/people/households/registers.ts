/** The registers whose lists are tabs of Hộ dân. */
export const householdRegisters = ['households', 'residents', 'payments'] as const

export const isHouseholdRegister = (id: string | undefined) => householdRegisters.some((name) => name === id)

export const povertyReviews = 'poverty_reviews'
