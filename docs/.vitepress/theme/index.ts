/** VitePress's own look, with fonts of the reader's system, and tables that fit the screen. */
import DefaultTheme from 'vitepress/theme-without-fonts'
import './site.css'

export default DefaultTheme
