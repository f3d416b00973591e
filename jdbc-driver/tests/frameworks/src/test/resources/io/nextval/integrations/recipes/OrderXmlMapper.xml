<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="io.nextval.integrations.recipes.MyBatisRecipe$OrderXmlMapper">
  <insert id="insert">
    INSERT INTO orders (id, item) VALUES (#{id}, #{item})
  </insert>
</mapper>
