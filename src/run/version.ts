/** The version of this program, as in package.json. A seed gives the same run only within one version. */
export const programVersion = '0.7.0';
