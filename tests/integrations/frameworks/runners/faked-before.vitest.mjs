import suite from './suite.cjs'

suite(vi, (name) => import(name), 'before')
