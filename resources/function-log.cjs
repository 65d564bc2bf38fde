// The framework makes a log group for each function. That would be a sixth of the 500 resources that a stack may have, and what one wake does
// would stand in twenty places. So all of them write into one (logs.yml).
const GROUP = 'FunctionLogGroup';

/** The packaged template without the framework's groups. */
function withOneFunctionLog(template) {
  const resources = { ...template.Resources };
  for (const [id, resource] of Object.entries(template.Resources)) {
    if (resource.Type !== 'AWS::Lambda::Function') continue;
    const own = id.replace(/LambdaFunction$/, 'LogGroup');
    delete resources[own];
    const { DependsOn: before = [], ...rest } = resource;
    const DependsOn = before.filter((other) => other !== own);
    resources[id] = {
      ...rest,
      Properties: { ...resource.Properties, LoggingConfig: { LogGroup: { Ref: GROUP } } },
      ...(DependsOn.length === 0 ? {} : { DependsOn }),
    };
  }
  return { ...template, Resources: resources };
}

module.exports = { withOneFunctionLog };
