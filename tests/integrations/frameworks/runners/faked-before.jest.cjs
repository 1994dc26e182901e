require('./suite.cjs')(jest, require, 'before')
