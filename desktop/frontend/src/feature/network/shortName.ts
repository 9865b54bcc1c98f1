// A commune's or a province's name, where it stands among others of its kind.

/** Leaves out the title that every name begins with. */
export const shortName = (name: string) => name.replace(/^(Xã|Phường|Tỉnh|Thành phố|(Đảng ủy|MTTQ) (xã|phường)) /, '')
